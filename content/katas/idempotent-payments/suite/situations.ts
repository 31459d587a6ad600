/** The situations that put a rule to the test. Each is an `Invariant.reached`, or makes one. */
import { answerOf, creates, isBefore, isCharged, matesOf, overlap, sameBody } from './facts.ts';
import { epochMs } from './environment.ts';
import type { History, Run } from './history.ts';
import { staleMs } from './schedule.ts';

type Situation = (history: History) => boolean;

/** Some request that got a response fits. A handler that never responds shows nothing about its responses. */
export const answered =
  (fits: (run: Run, history: History) => boolean): Situation =>
  (history) =>
    history.runs.some((run) => answerOf(run) !== null && fits(run, history));

/** Some request with a response came after, or during, another request about the same payment, and the two fit. */
export const repeated = (fits: (run: Run, first: Run) => boolean): Situation =>
  answered((run, history) => matesOf(run, history).some((first) => first.index < run.index && fits(run, first)));

/** A request was retried with the same body once it was over. */
export const retried = (fits: (first: Run) => boolean): Situation =>
  repeated((run, first) => isBefore(first, run) && sameBody(first, run) && fits(first));

export const charging: Situation = ({ runs }) => runs.some((run) => creates(run).length > 0);

export const duplicateInFlight = repeated(
  (run, first) => overlap(first, run) && sameBody(first, run) && creates(first).length > 0,
);

/** A request found the record of one with the same body. The arguments say how the two differ. */
export const sameBodyAgain = (differ: { reordered: boolean; proxied: boolean }): Situation =>
  repeated(
    (run, first) =>
      run.found !== null &&
      sameBody(first, run) &&
      (run.plan.reordered !== first.plan.reordered) === differ.reordered &&
      (run.plan.proxied !== first.plan.proxied) === differ.proxied,
  );

export const movedMoney = ({ calls }: Run): boolean => calls.some(({ moved }) => moved !== null);

export function wasCharged(run: Run): boolean {
  const answer = answerOf(run);
  return answer !== null && isCharged(answer);
}

/** The claim that a request found on its key when it arrived. */
export function claimFound({ found, arrivedAt }: Run): 'none' | 'young' | 'abandoned' {
  if (found?.status !== 'in_progress') return 'none';
  return arrivedAt - (found.createdAt - epochMs) > staleMs ? 'abandoned' : 'young';
}
