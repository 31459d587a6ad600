/** Lets the learner revise and resubmit returned prose, with the reviewer's remarks beside it. */
import type { Metadata } from 'next';
import { notFound, redirect } from 'next/navigation';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { visibilityOfWriting } from '#domain/work/access/visibility.ts';
import { selectIncidentTitles } from '#server/cohorts/incident/titles.ts';
import { asViewer } from '#server/readers.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { isStored } from '#server/work/publication/queries.ts';
import { isClosedByExam, selectWriting } from '#server/work/writing/queries.ts';
import { selectOptionalStandaloneDraft } from '#server/work/writing/standalone-texts.ts';
import { proseDraft } from '#ui/draft/prose-language.ts';
import { writingName } from '#ui/prose/writing-names.ts';
import { notFoundTitle, titled } from '#ui/shell/titled.ts';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { ReviseDesk } from './_revise/revise-desk.tsx';

interface RevisePageProps {
  params: Promise<{ id: string }>;
}

export async function generateMetadata({ params }: RevisePageProps): Promise<Metadata> {
  const actor = await requireActor();
  const visibility = await visibilityOfWriting(asViewer(actor), (await params).id);
  return visibility.kind === 'shown' && visibility.relationship === 'writer'
    ? titled('New version', writingName(visibility.work, publicKatas, await selectIncidentTitles(actor)))
    : notFoundTitle;
}

export default async function RevisePage({ params }: RevisePageProps) {
  const [{ id }, actor] = await Promise.all([params, requireActor()]);
  const visibility = await visibilityOfWriting(asViewer(actor), id);
  if (isClosedByExam(visibility)) redirect(`/writings/${id}`);
  if (visibility.kind !== 'shown' || visibility.relationship !== 'writer') notFound();
  const writing = await selectWriting(actor, visibility.work);
  if (writing.followedBy !== null) redirect(`/writings/${writing.followedBy}`);
  if (writing.state.kind !== 'returned') redirect(`/writings/${writing.id}`);
  if (writing.kind === 'explanation') redirect(`/explanations/${writing.kata}`);
  const [draft, stored, titles] = await Promise.all([
    selectOptionalStandaloneDraft(actor, { kind: 'again', writing: writing.id }),
    writing.incident !== null && isStored(actor, writing.incident),
    selectIncidentTitles(actor),
  ]);
  return (
    <div className="app">
      <TopBar person={actor} />
      <ReviseDesk
        account={actor.id}
        writing={writing}
        name={writingName(writing, publicKatas, titles)}
        draft={proseDraft(draft)}
        stored={stored}
      />
    </div>
  );
}
