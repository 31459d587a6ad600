/** An instructor's first question: who has asked for help, who is stuck or far behind, and who never started. */
import { Fragment, type ReactNode } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import { Link } from '#ui/controls/link.tsx';
import { agoText } from '../_board/cell-words.ts';
import { NeedLine } from './need-line.tsx';
import type { Needs, StuckLearner } from './needs.ts';
import { Requests } from './requests.tsx';

interface NeedsYouProps {
  cohort: string;
  needs: Needs;
  /** How many people on the roster should have joined by now, and have not. */
  unjoined: number;
  nowMs: number;
}

/** As many as one instructor can attend to. A group's heading links to the rest. */
const shownNow = 4;
const shownOthers = 3;

export function NeedsYou({ cohort, needs, unjoined, nowMs }: NeedsYouProps) {
  const { asking, now, thisWeek, earlier, behind, notStarted } = needs;
  if (unjoined === 0 && Object.values(needs).every(({ length }) => length === 0))
    return <p className="py-3 text-13 text-ink-3">No one needs help.</p>;
  const page = `/cohorts/${cohort}`;
  const newestFirst = '?show=stuck&sort=seen';
  const oldestFirst = '?show=stuck&sort=-seen';
  const fewestFirst = '?show=stuck&sort=-met';
  const lines = (learners: readonly StuckLearner[], query = newestFirst) => (
    <ul className="lines">
      {learners.map(({ id, name, why, seenMs }) => (
        <NeedLine key={id} name={name} href={`${page}/learners/${id}${query}`} ago={agoText(seenMs, nowMs)}>
          {why}
        </NeedLine>
      ))}
    </ul>
  );
  const names = (learners: readonly { id: string; name: string; seenMs?: number }[], query: string) => (
    <p className="needs-names">
      {learners.slice(0, shownOthers).map(({ id, name, seenMs }, index) => (
        <Fragment key={id}>
          {index > 0 && ', '}
          <Link href={`${page}/learners/${id}${query}`} className="font-semibold">
            <bdi>{visibleText(name)}</bdi>
          </Link>
          {seenMs !== undefined && (
            <span className="text-12 whitespace-nowrap text-ink-3"> {agoText(seenMs, nowMs)}</span>
          )}
        </Fragment>
      ))}
    </p>
  );
  return (
    <>
      <Group title="Asking for help" count={asking.length}>
        <Requests asking={asking} nowMs={nowMs} />
      </Group>
      <Group title="Stuck now" count={now.length} shown={shownNow} all={page + newestFirst}>
        {lines(now.slice(0, shownNow))}
      </Group>
      <Group title="Stuck this week" count={thisWeek.length} shown={shownOthers} all={page + newestFirst}>
        {lines(thisWeek.slice(0, shownOthers))}
      </Group>
      <Group title="Far behind" count={behind.length} shown={shownOthers} all={page + fewestFirst}>
        {lines(behind.slice(0, shownOthers), fewestFirst)}
      </Group>
      <Group title="Away for a week or more" count={earlier.length} shown={shownOthers} all={page + oldestFirst}>
        {names(earlier, oldestFirst)}
      </Group>
      <Group title="Not started" count={notStarted.length} shown={shownOthers} all={`${page}?show=not-started`}>
        {names(notStarted, '?show=not-started')}
      </Group>
      <Group title="Not joined" count={unjoined}>
        <p className="needs-names">
          <Link href={`${page}/people`}>See who has not joined</Link>
        </p>
      </Group>
    </>
  );
}

interface GroupProps {
  title: string;
  count: number;
  /** How many of them `children` names, and the address of the table that has them all. */
  shown?: number;
  all?: string;
  children: ReactNode;
}

function Group({ title, count, shown = count, all, children }: GroupProps) {
  if (count === 0) return null;
  return (
    <div role="group" aria-label={title}>
      <div className="needs-head">
        <h3>
          {title} <span className="count">{count}</span>
        </h3>
        {/* A full page load, because the page reads its filter from the URL. */}
        {count > shown && <a href={all}>Show in table</a>}
      </div>
      {children}
    </div>
  );
}
