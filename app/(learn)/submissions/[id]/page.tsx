import type { Metadata } from 'next';
import { notFound, redirect } from 'next/navigation';
import { visibilityOfSubmission } from '#domain/work/access/visibility.ts';
import { listRegradedResults } from '#domain/work/history/regraded-results.ts';
import { selectSurroundings } from '#domain/work/history/surroundings.ts';
import { readSubmission } from '#domain/work/submission/submission.ts';
import { selectKataTitle } from '#server/cohorts/kata/select-katas.ts';
import { asViewer } from '#server/readers.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { selectRuleGuide } from '#server/work/attempt/kata-texts.ts';
import { selectDiscussion } from '#server/work/conversation/discussion.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { shownSource } from '#ui/history/shown-source.ts';
import { RuleGuideProvider } from '#ui/prompt/rule-links.tsx';
import { HiddenPage } from '../../attempts/_history/hidden-page.tsx';
import { HistoryPageFrame } from '../../attempts/_history/page-frame.tsx';
import { InSeat } from '../in-seat.tsx';
import { attemptCrumbs, selectTitledName, submissionTitle } from '../titles.ts';
import { CompareWith } from './compare-with.tsx';
import { RegradedResults } from './regraded-results.tsx';
import { SubmissionFacts } from './submission-facts.tsx';
import { SubmissionView } from './submission-view.tsx';

export async function generateMetadata({ params }: { params: Promise<{ id: string }> }): Promise<Metadata> {
  const [{ id }, actor] = await Promise.all([params, requireActor('seated')]);
  return { title: submissionTitle(await selectTitledName(actor, id)) };
}

export default async function SubmissionPage({ params }: { params: Promise<{ id: string }> }) {
  const [{ id }, actor] = await Promise.all([params, requireActor('seated')]);
  const viewer = asViewer(actor);
  const visibility = await visibilityOfSubmission(viewer, id);
  if (actor.seat && visibility.kind !== 'shown') redirect('/exam');
  if (visibility.kind === 'hidden') return <HiddenPage by={visibility.by} />;
  if (visibility.kind !== 'shown') notFound();
  const submission = await readSubmission(viewer, visibility);
  const { kata: slug, language, createdAt, state, learner } = submission;
  const [title, surroundings, guide, discussion, regraded] = await Promise.all([
    selectKataTitle(actor, slug),
    selectSurroundings(viewer, submission),
    selectRuleGuide(actor, slug),
    selectDiscussion(actor, id),
    listRegradedResults(viewer, submission),
  ]);
  const { text, leftOut } = shownSource(submission.source);
  const seated = Boolean(actor.seat);
  const above = seated ? [{ title, href: `/katas/${slug}` }] : attemptCrumbs(submission, title);
  return (
    <InSeat seat={actor.seat}>
      <HistoryPageFrame wide learner={learner} seated={seated} crumbs={[...above, { title: 'Submission' }]}>
        <h1 className="mt-3 wrap-anywhere">{title}</h1>
        <SubmissionFacts submission={submission} surroundings={surroundings} seated={seated} />
        {!seated && (
          <div className="mt-4 flex flex-wrap items-center gap-x-3 gap-y-2 print:hidden">
            {surroundings.previous && (
              <Link className={buttonClass()} href={`/submissions/${surroundings.previous}/compare/${id}`}>
                Compare with previous
              </Link>
            )}
            <CompareWith id={id} others={surroundings.others} />
            <a className={buttonClass({ look: 'ghost' })} href={`/submissions/${id}/source`} download>
              Download source
            </a>
          </div>
        )}
        <RegradedResults results={regraded} kataTitle={title} />
        <RuleGuideProvider guide={guide}>
          <SubmissionView
            key={id}
            subject={{ id, language, source: text, createdAt: createdAt.getTime() }}
            state={state}
            leftOut={leftOut}
            discussion={discussion}
          />
        </RuleGuideProvider>
      </HistoryPageFrame>
    </InSeat>
  );
}
