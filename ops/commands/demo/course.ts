/** The demo's course, and its instructor's exceptions to it. */
import { ownWall } from '#contract/text/wall-time.ts';
import { minuteMs } from '#contract/time-units.ts';
import type { ChangeOf } from '#domain/change/changes.ts';
import type { Rows } from '#domain/work/demo/write-term.ts';
import { dayBefore } from './calendar.ts';
import { idAt } from './id-at.ts';
import type { Learner } from './learner.ts';

const dateOf = (now: Date, daysAgo: number, time: string): string =>
  `${ownWall(dayBefore(now, daysAgo).getTime()).slice(0, 10)}T${time}`;

/** When homework opens, is due and closes, in days ago. A negative number lies in the future. */
export type Days = readonly [opens: number, due: number, closes: number];

export const wallsOf = (now: Date, [opens, due, closes]: Days) => ({
  opens: dateOf(now, opens, '00:00'),
  due: dateOf(now, due, '23:59'),
  closes: dateOf(now, closes, '23:59'),
});

/** Each opens before the quickest learner gets to it, and takes late work until the end of term. */
const homework: readonly { kata: string; title: string; days: Days; points: number; partial?: true }[] = [
  { kata: 'logical-clocks', title: 'Clocks', days: [63, 35, -28], points: 20 },
  { kata: 'raft-election', title: 'Raft', days: [56, 7, -28], points: 30, partial: true },
  { kata: 'idempotent-payments', title: 'Payments', days: [42, -7, -28], points: 30 },
  { kata: 'outage-postmortem', title: 'Postmortems', days: [28, -21, -28], points: 20, partial: true },
];

export const homeworkOf = (cohortId: string, now: Date): Rows['assignments'] =>
  homework.map(({ days, ...terms }) => ({ cohortId, ...terms, ...wallsOf(now, days) }));

export type Exception =
  /** Only for homework in which the learner's work earns nothing. */
  { kind: 'points'; kata: string; points: number; reason: string } | { kind: 'due'; kata: string; dueDaysAgo: number };

/** The instructor made it yesterday at noon. */
export function makeException(learner: Learner, exception: Exception): void {
  const { id: accountId, cohortId, rows, random, now } = learner;
  const { kata, title, points: outOf } = homework.find((one) => one.kata === exception.kata)!;
  const at = new Date(dayBefore(now, 1).getTime() + 12 * 60 * minuteMs);
  const row = { id: idAt(random, at), cohortId, accountId, assignment: kata };
  if (exception.kind === 'due') {
    const dates = { opens: null, due: dateOf(now, exception.dueDaysAgo, '23:59'), closes: null };
    rows.otherWindows.push({ ...row, ...dates, extendsUsual: ['due'], extendsSection: ['due'] });
    return logChange(learner, { kind: 'window-set', detail: { kata, title, section: null, ...dates } }, at);
  }

  const { points, reason } = exception;
  rows.adjustments.push({ ...row, points, outOf, reason, fraction: 0, createdAt: at });
  const detail = { kata, title, points: { from: 0, to: points }, due: null, reason };
  logChange(learner, { kind: 'grade-adjusted', detail }, at);
}

/** A change that the instructor made for this learner. */
export function logChange(
  { id: accountId, cohortId, instructorId, rows, random }: Learner,
  change: ChangeOf,
  at: Date,
): void {
  const nameOf = (wanted: string): string => rows.accounts.find((account) => account.id === wanted)!.name;
  rows.changes.push({
    ...change,
    id: idAt(random, at),
    at,
    cohortId,
    byId: instructorId,
    byName: nameOf(instructorId),
    aboutId: accountId,
    aboutName: nameOf(accountId),
  });
}
