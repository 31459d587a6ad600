/** The demo's course, and its instructor's exceptions to it. */
import { ownWall } from '#contract/text/wall-time.ts';
import { minuteMs } from '#contract/time-units.ts';
import type { ChangeOf } from '#domain/change/changes.ts';
import { dayBefore } from './calendar.ts';
import type { Learner } from './learner.ts';
import { idAt, type Rows } from './rows.ts';

/** A negative number of days lies in the future. */
const setKatas = [
  { kata: 'logical-clocks', dueDaysAgo: 35, points: 20, partial: false },
  { kata: 'raft-election', dueDaysAgo: 7, points: 30, partial: true },
  { kata: 'idempotent-payments', dueDaysAgo: -7, points: 30, partial: false },
  { kata: 'outage-postmortem', dueDaysAgo: -21, points: 20, partial: false },
];

const endOfDay = (now: Date, daysAgo: number): string =>
  `${ownWall(dayBefore(now, daysAgo).getTime()).slice(0, 10)}T23:59`;

export const assignmentsOf = (cohortId: string, now: Date): Rows['assignments'] =>
  setKatas.map(({ dueDaysAgo, ...terms }) => ({ cohortId, ...terms, due: endOfDay(now, dueDaysAgo) }));

/** Only for a kata in which the learner's work earns nothing. */
export interface Exception {
  kata: string;
  points?: number;
  dueDaysAgo?: number;
  reason: string;
}

/** The instructor made it yesterday at noon. */
export function adjust(learner: Learner, { kata, points, dueDaysAgo, reason }: Exception): void {
  const { id: accountId, cohortId, rows, random, now } = learner;
  const at = new Date(dayBefore(now, 1).getTime() + 12 * 60 * minuteMs);
  const due = dueDaysAgo === undefined ? null : endOfDay(now, dueDaysAgo);
  const id = idAt(random, at);
  rows.adjustments.push({ id, cohortId, accountId, kata, points, due, reason, fraction: 0, createdAt: at });

  const usualDue = endOfDay(now, setKatas.find((set) => set.kata === kata)!.dueDaysAgo);
  const change: ChangeOf<'grade-adjusted'> = {
    kind: 'grade-adjusted',
    detail: {
      kata,
      points: points === undefined ? null : { from: 0, to: points },
      due: due === null ? null : { from: usualDue, to: due },
      reason,
    },
  };
  logChange(learner, change, at);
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
