'use client';
/** A kata's opening or due date in the reader's time zone, and in the cohort's if that differs. */
import { CalendarCheck, CalendarClock, CalendarX, Clock, Lock } from 'lucide-react';
import type { ReactNode } from 'react';
import { useDateWords } from '#app/(learn)/_course/use-date-words.ts';
import { visibleText } from '#content/words/visible-text.ts';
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
  late: [late('Late'), 'was due'],
  'submitted-late': [late('Submitted late'), 'was due'],
  excused: [<CalendarCheck key="excused" {...smallIcon} className="text-ink-3" />, 'Lateness excused, was due'],
  closed: [<CalendarX key="closed" {...smallIcon} className="text-ink-3" />, 'Closed'],
};

interface KataDateProps {
  date: NextDate;
  /** The learner has dates from several cohorts, so this one names its cohort. */
  mixed: boolean;
  /** The kata has several assignments, so the date names its own. */
  titled: boolean;
}

export function KataDate({ date, mixed, titled }: KataDateProps) {
  const { kind, atMs, due, closes, cohort, label } = date;
  const names = [titled && label, mixed && cohort].filter((one) => typeof one === 'string');
  const wordsOf = useDateWords();
  const { when, there } = wordsOf(date);
  const [mark, verb] = leads[kind];
  return (
    <p className="flex flex-wrap items-center gap-x-1.5 text-13" data-date={kind}>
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
      {closes && <span> · closes {closes.atMs === (due ?? date).atMs ? 'then' : wordsOf(closes).when}</span>}
      {names.map((name, index) => (
        <span key={index} className="min-w-0 text-12 wrap-anywhere text-ink-3">
          {index === 0 ? 'for' : 'in'} <bdi>{visibleText(name)}</bdi>
        </span>
      ))}
    </p>
  );
}
