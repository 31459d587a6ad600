/** Chooses among the pending calls, by a schedule's turns. */
import { callMsMax } from './schedule.ts';

/** A pending call, as far as the choice depends on it. */
export interface Candidate {
  request: number;
  dueAt: number;
  /** When its time limit began. Null for a sleep, which has none and cannot end early. */
  issuedAt: number | null;
}

/** What there is to choose from. */
interface Fork {
  /** In the order in which the calls were made. */
  candidates: readonly Candidate[];
  /** How many requests have arrived. */
  arrived: number;
  now: number;
  /** The next arrival or deadline. */
  until: number;
}

interface Choice {
  /** The index of the candidate, or −1 if there is none. */
  next: number;
  at: number;
  /** How many turns are used up once the call is carried out. */
  turn: number;
}

/**
 * Picks the next call to carry out, and its time. Follows the schedule's turns while any remain, then goes by due time.
 * Never delays a call beyond its limit.
 */
export function choose(turns: readonly number[], from: number, { candidates, arrived, now, until }: Fork): Choice {
  if (candidates.length === 0) return { next: -1, at: Infinity, turn: from };
  let latest = until;
  for (const { issuedAt } of candidates) if (issuedAt !== null) latest = Math.min(latest, issuedAt + callMsMax);
  let turn = from;
  // A request that has not arrived yet holds its turn.
  for (; turn < turns.length && turns[turn]! < arrived; turn++) {
    const next = earliest(candidates, turns[turn]);
    if (next < 0) continue;
    const { issuedAt, dueAt } = candidates[next]!;
    const at = issuedAt === null ? Math.max(now, dueAt) : now + 1;
    if (at <= latest) return { next, at, turn: turn + 1 };
  }
  const next = earliest(candidates);
  return { next, at: candidates[next]!.dueAt, turn };
}

/** The index of the call that is due first, among a request's or all. Ties go to the call that was made first. */
function earliest(candidates: readonly Candidate[], request?: number): number {
  let first = -1;
  for (let index = 0; index < candidates.length; index++) {
    const one = candidates[index]!;
    if (request !== undefined && one.request !== request) continue;
    if (first < 0 || one.dueAt < candidates[first]!.dueAt) first = index;
  }
  return first;
}

/** A choice in an execution. An arrival or a deadline may come first, and the call is then not carried out. */
interface Decision {
  fork: Fork;
  choice: Choice;
  isCarriedOut: boolean;
}

/** A record of an execution's first decisions. It ends early in a long poll or a flood of calls. */
export class Decisions {
  readonly #made: Decision[] = [];
  #room = 200;

  note(fork: Fork, choice: Choice, isCarriedOut: boolean): void {
    this.#room -= 1 + fork.candidates.length;
    if (this.#room < 0) return;
    // The copies hold nothing of the program.
    const candidates = fork.candidates.map(({ request, dueAt, issuedAt }) => ({ request, dueAt, issuedAt }));
    this.#made.push({ fork: { ...fork, candidates }, choice, isCarriedOut });
  }

  /** Whether `other` turns would certainly have led to the same decisions as the execution's `own`. */
  followFrom(own: readonly number[], other: readonly number[]): boolean {
    if (own.length === 0 || other.length === 0) return own.length === other.length;
    let ownTaken = 0;
    let otherTaken = 0;
    for (const { fork, choice, isCarriedOut } of this.#made) {
      const { next, at, turn } = choose(other, otherTaken, fork);
      if (next !== choice.next || at !== choice.at) return false;
      if (!isCarriedOut) continue;
      ownTaken = choice.turn;
      otherTaken = turn;
    }
    const isWhole = this.#room >= 0;
    return isWhole || own.slice(ownTaken).join() === other.slice(otherTaken).join();
  }
}
