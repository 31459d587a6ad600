/** The situations that put a rule to the test. Each is an `Rule.reached`, or makes one. */
import type { History } from '../../world/history.ts';
import type { Run } from '../../world/runs.ts';
import { answerOf, isBefore, isCharged, overlap, sameBody } from './facts.ts';

type Situation = (history: History) => boolean;

/**
 * Holds if some request that got a response satisfies `fits`. A handler that never responds shows nothing about its
 * responses.
 */
export const answered =
  (fits: (run: Run, history: History) => boolean): Situation =>
  (history) =>
    history.runs.some((run) => answerOf(run) !== null && fits(run, history));

/**
 * Holds if some answered request came during or after another one for the same payment, and the pair satisfies `fits`.
 */
export const repeated = (fits: (run: Run, first: Run) => boolean): Situation =>
  answered((run) => run.mates.some((first) => first.index < run.index && fits(run, first)));

/** Holds if a request that satisfies `fits` ended and was then retried with the same body. */
export const retried = (fits: (first: Run) => boolean): Situation =>
  repeated((run, first) => isBefore(first, run) && sameBody(first, run) && fits(first));

/** Holds if some handler called the processor. */
export const charging: Situation = ({ runs }) => runs.some((run) => run.creates.length > 0);

export const duplicateInFlight = repeated(
  (run, first) => overlap(first, run) && sameBody(first, run) && first.creates.length > 0,
);

/** Holds if a request found the record of another with the same body. `differ` says how the two requests differ. */
export const sameBodyAgain = (differ: { reordered: boolean; proxied: boolean }): Situation =>
  repeated(
    (run, first) =>
      run.found !== null &&
      sameBody(first, run) &&
      (run.plan.reordered !== first.plan.reordered) === differ.reordered &&
      (run.plan.proxied !== first.plan.proxied) === differ.proxied,
  );

/** Whether one of the request's own calls moved money, regardless of its response. */
export const movedMoney = ({ calls }: Run): boolean => calls.some(({ moved }) => moved !== null);

/** Whether the response reported a charge. The money may have moved in an earlier request. */
export function wasCharged(run: Run): boolean {
  const answer = answerOf(run);
  return answer !== null && isCharged(answer);
}
