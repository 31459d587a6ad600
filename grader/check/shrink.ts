/**
 * Shrinks a failing schedule by delta debugging (Zeller & Hildebrandt 2002), for any type of schedule. Its first
 * measure is the number of events that a reader must follow up to the failure.
 */
import { isSteps, type Steps } from './steps.ts';

/** A failing schedule, and the number of events up to its failure. */
export interface Failing<T> {
  schedule: T;
  events: number;
}

export interface Ways<Schedule, T extends Failing<Schedule>> {
  /**
   * Smaller candidates, boldest first. Each must be smaller by some measure, so that shrinking ends. One is accepted if
   * it fails in no more events.
   */
  smaller(from: T): Iterable<Schedule>;
  /**
   * Candidates that need not be smaller. They are tried when no smaller one is left, and accepted only if they fail in
   * fewer events.
   */
  shorter(from: T): Iterable<Schedule>;
  /** Plays a candidate, possibly in steps. Undefined unless it fails in the same way. */
  attempt(candidate: Schedule): T | undefined | Steps<T | undefined>;
}

/** One kind of candidate, and how far the search among them has come. */
interface Descent<Schedule, T> {
  offer: (from: T) => Iterable<Schedule>;
  better: (failing: T, from: T) => boolean;
  /** Every candidate of this schedule, from this position on, was rejected. It would be rejected again. */
  rejected?: { of: T; from: number };
}

/**
 * Returns the smallest failing schedule it can reach. Tries smaller candidates, then shorter ones, until neither helps.
 *
 * @param spent asked before each candidate; true stops the search
 */
export function* shrink<Schedule, T extends Failing<Schedule>>(
  start: T,
  ways: Ways<Schedule, T>,
  spent: () => boolean,
): Steps<T> {
  const smaller: Descent<Schedule, T> = {
    offer: ways.smaller,
    better: (failing, from) => failing.events <= from.events,
  };
  const shorter: Descent<Schedule, T> = {
    offer: ways.shorter,
    better: (failing, from) => failing.events < from.events,
  };
  let smallest = start;
  for (let progress = true; progress;) {
    const before = smallest;
    smallest = yield* descend(smallest, smaller, ways, spent);
    smallest = yield* descend(smallest, shorter, ways, spent);
    progress = smallest !== before;
  }
  return smallest;
}

/**
 * Tries candidates in order. After a success it resumes at the same position among the new schedule's candidates,
 * because the earlier ones were just rejected for nearly the same schedule.
 */
function* descend<Schedule, T extends Failing<Schedule>>(
  start: T,
  descent: Descent<Schedule, T>,
  { attempt }: Ways<Schedule, T>,
  spent: () => boolean,
): Steps<T> {
  const { offer, better, rejected } = descent;
  let smallest = start;
  let next = 0;
  for (let taken = true; taken;) {
    taken = false;
    const end = rejected?.of === smallest ? rejected.from : Infinity;
    let at = 0;
    for (const candidate of offer(smallest)) {
      if (at >= end) break;
      if (at++ < next) continue;
      if (spent()) return smallest;
      const tried = attempt(candidate);
      const failing = isSteps(tried) ? yield* tried : tried;
      if (failing === undefined || !better(failing, smallest)) continue;
      smallest = failing;
      next = at - 1;
      taken = true;
      break;
    }
  }
  descent.rejected = { of: smallest, from: next };
  return smallest;
}

/**
 * Yields the list without one chunk: each half, then each quarter, and so on down to single items. Chunks at the end go
 * first.
 */
export function* withoutChunks<T>(items: readonly T[]): Generator<T[]> {
  for (let size = Math.ceil(items.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let end = items.length; end > 0; end -= size) {
      yield [...items.slice(0, Math.max(0, end - size)), ...items.slice(end)];
    }
  }
}
