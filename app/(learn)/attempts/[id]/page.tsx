import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { setApart } from '#contract/text/direction.ts';
import { now } from '#domain/clock.ts';
import { visibilityOfAttempt } from '#domain/work/access/visibility.ts';
import { readTimeline } from '#domain/work/history/timeline.ts';
import { selectIncidentTitles } from '#server/cohorts/incident/titles.ts';
import { selectKata } from '#server/cohorts/kata/select-katas.ts';
import { asViewer } from '#server/readers.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { Timeline } from '#ui/history/timeline.tsx';
import { Withheld } from '#ui/prose/withheld.tsx';
import { compareLines } from '#ui/text/line-difference.ts';
import { AttemptHead } from '../_history/attempt-head.tsx';
import { attemptTitle } from '../_history/attempt-title.ts';
import { HiddenPage } from '../_history/hidden-page.tsx';
import { HistoryPageFrame } from '../_history/page-frame.tsx';
import { describeEvent } from './describe-event.ts';

interface AttemptPageProps {
  params: Promise<{ id: string }>;
  searchParams: Promise<{ before?: string | string[] }>;
}

/** Limits each of up to 200 diffs to a few milliseconds. */
const cellsMax = 250_000;

export async function generateMetadata({ params }: AttemptPageProps): Promise<Metadata> {
  return attemptTitle((await params).id);
}

export default async function AttemptPage({ params, searchParams }: AttemptPageProps) {
  const [{ id }, query, actor] = await Promise.all([params, searchParams, requireActor()]);
  const viewer = asViewer(actor);
  const visibility = await visibilityOfAttempt(viewer, id);
  if (visibility.kind === 'hidden') return <HiddenPage by={visibility.by} />;
  if (visibility.kind === 'withheld') return <Withheld />;
  if (visibility.kind === 'unknown') notFound();
  const { work: attempt, learner } = visibility;
  const timeline = await readTimeline(viewer, attempt, {
    definition: await selectKata(actor, attempt.kata),
    before: momentOf(query.before),
    measure: (before, after) => compareLines(before, after, cellsMax),
  });
  const at = now().getTime();
  const title = timeline.definition?.title ?? timeline.kata;
  return (
    <HistoryPageFrame crumbs={[{ title: `${setApart(title)}, attempt ${timeline.number}` }]} learner={learner}>
      <AttemptHead timeline={timeline} titles={await selectIncidentTitles(actor)} now={at} own={learner === null} />
      {timeline.earlier && (
        <p className="mt-6 text-13">
          <Link className={buttonClass()} href={`/attempts/${id}?before=${timeline.earlier.getTime()}`}>
            Earlier versions
          </Link>
        </p>
      )}
      <div className="mt-6">
        <Timeline
          key={query.before?.toString()}
          items={timeline.events.map((event) => describeEvent(event, timeline, at))}
          startedAt={timeline.startedAt.getTime()}
          compareHref={`/attempts/${id}/compare`}
        />
      </div>
      {query.before !== undefined && (
        <p className="mt-6">
          <Link className={buttonClass()} href={`/attempts/${id}`}>
            Latest versions
          </Link>
        </p>
      )}
    </HistoryPageFrame>
  );
}

/** Parses ms since 1970, and ignores anything else. */
const momentOf = (text: string | string[] | undefined): Date | undefined =>
  typeof text === 'string' && /^\d{1,14}$/.test(text) ? new Date(Number(text)) : undefined;
