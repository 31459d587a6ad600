'use client';
/** An assignment's opening or due date in the reader's time zone, and in the cohort's if that differs. */
import { CalendarCheck, CalendarClock, CalendarX, Clock, Lock } from 'lucide-react';
import type { ReactNode } from 'react';
import { useDateWords } from '#app/(learn)/_course/use-date-words.ts';
import type { NextDate } from '#server/cohorts/assignment/next-date.ts';
import { smallIcon } from '#ui/signs/icon.ts';
import { Status } from '#ui/signs/status.tsx';

const calendar = <CalendarClock {...smallIcon} className="text-ink-3" />;
const late = (word: string) => (
  <Status tone="caution" glyph={Clock} small>
    {word}
  </Status>
);

const leads: Record<NextDate['kind'], [mark: ReactNode, verb: string]> = {
  opens: [calendar, 'Opens'],
  locked: [<Lock key="lock" {...smallIcon} className="text-ink-3" />, 'Locked until'],
  due: [calendar, 'Due'],
  'was-due': [calendar, 'Was due'],
  late: [late('Late'), 'was due'],
  'submitted-late': [late('Submitted late'), 'was due'],
  excused: [<CalendarCheck key="excused" {...smallIcon} className="text-ink-3" />, 'Lateness excused, was due'],
  closed: [<CalendarX key="closed" {...smallIcon} className="text-ink-3" />, 'Closed'],
};

export function AssignmentDate({ date }: { date: NextDate }) {
  const { kind, atMs, due, closes } = date;
  const wordsOf = useDateWords();
  const { when, there } = wordsOf(date);
  const [mark, verb] = leads[kind];
  return (
    <p className="flex flex-wrap items-baseline gap-x-1.5 text-13 *:first:self-center" data-date={kind}>
      {mark}
      <span>
        {verb} <time dateTime={new Date(atMs).toISOString()}>{when}</time>
      </span>
      {there && <span className="text-12 text-ink-3">{there}</span>}
      {due && (
        <span>
          {!there && '· '}due <time dateTime={new Date(due.atMs).toISOString()}>{wordsOf(due).when}</time>
        </span>
      )}
      {closes && (
        <span className="text-ink-3">
          {' '}
          · closes {closes.atMs === (due ?? date).atMs ? 'then' : wordsOf(closes).when}
        </span>
      )}
    </p>
  );
}
