/** Compares logs. Indexes start at 1. */
import type { Entry } from '../api.d.ts';

type Log = readonly Entry[];

export const sameEntry = (one: Entry | undefined, other: Entry | undefined): boolean =>
  one?.term === other?.term && one?.command === other?.command;

/** Undefined outside the log. */
export const termAt = (log: Log, index: number): number | undefined => (index === 0 ? 0 : log[index - 1]?.term);

/** How many entries the logs share before they first differ. */
export function sharedLength(one: Log, other: Log): number {
  const most = Math.min(one.length, other.length);
  let shared = one === other ? most : 0;
  while (shared < most && sameEntry(one[shared], other[shared])) shared++;
  return shared;
}

export const startsWith = (log: Log, start: Log): boolean => sharedLength(log, start) === start.length;

export const sameLog = (one: Log, other: Log): boolean => one.length === other.length && startsWith(one, other);

/** The higher last term wins, then the longer log (Raft, §5.4.1). */
export const isUpToDate = (candidate: Log, voter: Log): boolean =>
  (termAt(candidate, candidate.length)! - termAt(voter, voter.length)! || candidate.length - voter.length) >= 0;

/** A cluster's `nth` command, from 0. One letter fits into a box of the picture. */
export const commandOf = (nth: number): string => String.fromCodePoint(97 + (nth % 26));
