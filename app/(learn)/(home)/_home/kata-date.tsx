'use client';
/** A kata's opening or due date in the reader's time zone, and in the cohort's if that differs. */
import { CalendarClock, Clock } from 'lucide-react';
import { useSyncExternalStore } from 'react';
import { visibleText } from '../../../../content/words/visible-text.ts';
import type { DateAt, NextDate } from '../../../_server/assignment/next-date.ts';
import { ownWall } from '../../../../records/cohort/wall-time.ts';
import { smallIcon } from '../../../_ui/icon.ts';
import { Status } from '../../../_ui/status.tsx';
import { dateWords } from './date-words.ts';

const never = () => () => undefined;

/** `mixed`: the learner has dates from several cohorts, so this one names its cohort. */
export function KataDate({ date, mixed }: { date: NextDate; mixed: boolean }) {
  const { kind, atMs, due, cohort } = date;
  // The server doesn't know the reader's time zone, so only the cohort's time shows until the page hydrates.
  const awake = useSyncExternalStore(
    never,
    () => true,
    () => false,
  );
  const wordsOf = (one: DateAt) =>
    dateWords(one, awake ? { wall: ownWall(one.atMs), today: ownWall(Date.now()) } : null);
  const { when, there } = wordsOf(date);
  const verb = { opens: 'Opens', due: 'Due', late: 'was due' }[kind];
  return (
    <p className="flex flex-wrap items-center gap-x-1.5 text-13" data-date={kind}>
      {kind === 'late' ? (
        <Status tone="caution" glyph={Clock} small>
          Late
        </Status>
      ) : (
        <CalendarClock {...smallIcon} className="text-ink-3" />
      )}
      <span>
        {verb} <time dateTime={new Date(atMs).toISOString()}>{when}</time>
      </span>
      {there && <span className="text-12 text-ink-3">{there}</span>}
      {due && (
        <span>
          due <time dateTime={new Date(due.atMs).toISOString()}>{wordsOf(due).when}</time>
        </span>
      )}
      {mixed && (
        <span className="min-w-0 text-12 wrap-anywhere text-ink-3">
          for <bdi>{visibleText(cohort)}</bdi>
        </span>
      )}
    </p>
  );
}
