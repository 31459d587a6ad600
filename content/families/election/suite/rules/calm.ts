/** Tells the rules when nothing had gone wrong. Most of the contracts' bounds hold only then. */
import type { Outage } from '#grader/sim/service/history.ts';
import { limits } from '../../world/limits.ts';
import type { Books, Run } from '../books/book-entries.ts';

/** The faults that touched this time. */
export const outagesIn = ({ election }: Books, from: number, to: number): Outage[] =>
  election.outages.filter(({ since, until }) => since <= to && until >= from);

/** How long a node may need to get over a fault. */
export const recoveryMs = ({ election }: Books): number => election.schedule.ttlMs + limits.recoverPlusMs;

/** The faults that a node may not yet have got over at `from`, and any up to `to`. */
export const recentOutages = (books: Books, from: number, to: number): Outage[] =>
  outagesIn(books, from - recoveryMs(books), to);

/** Whether it had started, and had neither crashed nor been told to stop. */
export const isRunning = ({ started, crashed, stopping }: Run, at: number): boolean =>
  started.at <= at && at < Math.min(crashed?.at ?? Infinity, stopping?.at ?? Infinity);

/** The first time, from `from` on, at which no fault has been felt for `ms`. */
export function quietFor({ election }: Books, from: number, ms: number): number {
  let quiet = from;
  for (const { since, until } of election.outages.toSorted((one, other) => one.since - other.since))
    if (since <= quiet) quiet = Math.max(quiet, until + ms);
  return quiet;
}
