/** The learner's own submitted prose: the text, its review state, and the key once they may see it. */
import type { Metadata } from 'next';
import { notFound, redirect } from 'next/navigation';
import { familyMarks } from '#content/standing/family-marks.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { visibilityOfWriting } from '#domain/work/access/visibility.ts';
import { selectIncidentTitles } from '#server/cohorts/incident/titles.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { quotedIn } from '#server/work/publication/queries.ts';
import { selectProgress } from '#server/work/standing/progress.ts';
import { selectOptionalSentence } from '#server/work/writing/own-sentence.ts';
import { isClosedByExam, selectWriting, type WritingDetail } from '#server/work/writing/queries.ts';
import { selectOptionalStandaloneDraft } from '#server/work/writing/standalone-texts.ts';
import { proseDraft } from '#ui/draft/prose-language.ts';
import { Withheld, withheldTitle } from '#ui/prose/withheld.tsx';
import { writingName } from '#ui/prose/writing-names.ts';
import { notFoundTitle, titled } from '#ui/shell/titled.ts';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { FamilyMarks } from '#ui/standing/family-marks.tsx';
import { SentenceAndStep } from '../../_sentence/sentence-and-step.tsx';
import { sentencePage } from '../../_sentence/sentence-page.tsx';
import { milestonesSince } from '../../_sentence/what-next.ts';
import { HiddenPage } from '../../attempts/_history/hidden-page.tsx';
import { WritingDesk } from './_writing/writing-desk.tsx';

interface WritingPageProps {
  params: Promise<{ id: string }>;
}

export async function generateMetadata({ params }: WritingPageProps): Promise<Metadata> {
  const [{ id }, actor] = await Promise.all([params, requireActor()]);
  const visibility = await visibilityOfWriting(asViewer(actor), id);
  if (isClosedByExam(visibility)) return titled('Hidden work');
  if (visibility.kind !== 'shown') return visibility.kind === 'withheld' ? withheldTitle : notFoundTitle;
  return titled(writingName(visibility.work, publicKatas, await selectIncidentTitles(actor)));
}

export default async function WritingPage({ params }: WritingPageProps) {
  const [{ id }, actor] = await Promise.all([params, requireActor()]);
  const visibility = await visibilityOfWriting(asViewer(actor), id);
  if (isClosedByExam(visibility) || visibility.kind === 'withheld')
    return (
      <>
        <TopBar person={actor} />
        {visibility.kind === 'hidden' ? <HiddenPage by={visibility.by} /> : <Withheld />}
      </>
    );
  if (visibility.kind !== 'shown') notFound();
  if (visibility.relationship !== 'writer') redirect(`/reviews/${id}`);
  const writing = await selectWriting(actor, visibility.work);
  if (writing.kind === 'explanation' && writing.followedBy === null) return sentencePage(actor, writing.kata);
  const quoted = await quotedIn(actor, writing);
  const draft = await selectOptionalStandaloneDraft(actor, { kind: 'assessment', writing: writing.id });
  return (
    <div className="app">
      <TopBar person={actor} />
      <WritingDesk
        key={`${writing.id} ${writing.reviews.length}`}
        account={actor.id}
        writing={writing}
        draft={proseDraft(draft)}
        name={writingName(writing, publicKatas, await selectIncidentTitles(actor))}
        quoted={quoted}
        after={isSettled(writing) && <After actor={actor} writing={writing} />}
      />
    </div>
  );
}

/** An analysis has no page after a pass, so its kata's marks and sentence stand here. */
async function After({ actor, writing }: { actor: Actor; writing: WritingDetail }) {
  const { kind, kata, attemptId, createdAt } = writing;
  const [progress, sentence] = await Promise.all([
    selectProgress(actor),
    kind === 'analysis' ? selectOptionalSentence(actor, kata) : null,
  ]);
  const reached = milestonesSince(progress, { kata, attemptId, at: createdAt });
  const marks = familyMarks(progress.read.work, publicKatas.find(kata)!, progress.katas);
  return (
    <>
      {kind === 'analysis' && <FamilyMarks marks={marks} className="mt-5" />}
      <SentenceAndStep account={actor.id} kata={kata} sentence={sentence} progress={progress} reached={reached} />
    </>
  );
}

/** The writer has nothing left to do about this text. */
const isSettled = ({ state, may }: WritingDetail): boolean =>
  state.kind === 'accepted' || (state.kind === 'waiting' && !may.selfAssess);
