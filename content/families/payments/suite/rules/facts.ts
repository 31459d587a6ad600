/** Queries about an execution that the rules share. */
import type { History } from '../../world/history.ts';
import { isFinal, type StoredResponse } from '../../world/responses.ts';
import type { Call, Run } from '../../world/runs.ts';
import type { Entry } from '../../world/store-service.ts';

/** The request's response, or null if it had no readable one. */
export const answerOf = ({ end }: Run): StoredResponse | null => (end.kind === 'answered' ? end.response : null);

/** Whether the response reports a successful charge. */
export const isCharged = ({ status }: StoredResponse): boolean => status === 200 || status === 201;

/** The `id` in the response's body, of any type. In a success, it should name a charge. */
export const namedId = (run: Run): unknown => answerOf(run)?.id;

/** Whether `a` had ended, with all of its writes and charges, before `b` arrived. */
export const isBefore = (a: Run, b: Run): boolean => a.lastIn < b.startedIn;
/** Whether both requests were in flight at the same time. */
export const overlap = (a: Run, b: Run): boolean => !isBefore(a, b) && !isBefore(b, a);

/** Whether they overlapped before `run` got its response, so that `other` can have affected it. */
export const metBeforeAnswer = (other: Run, run: Run): boolean => overlap(other, run) && other.startedIn < run.endedIn;

/** Whether both requests carry the same payload, in any order of its members. */
export const sameBody = (a: Run, b: Run): boolean => a.plan.body === b.plan.body;

/** Whether the call's promise had settled by the event with this index. */
export const settledBy = ({ settledIn }: Call, event: number): boolean => settledIn >= 0 && settledIn <= event;

/** Whether the handler heard what the call did, which may be that its condition did not hold. */
export const isHeard = ({ outcome, faulted }: Call): boolean =>
  outcome !== null && outcome.kind !== 'misused' && !faulted;

export const foundNothing = (call: Call): boolean => call.verb === 'read' && isHeard(call) && call.seen === null;

/** The call that wrote an entry. */
export const writerOf = (entry: Entry | null, { calls }: History): Call | undefined =>
  entry ? calls.find(({ wrote, after }) => wrote && after === entry) : undefined;

/** Whether a handler could claim a free key with this call. */
export const mayClaim = ({ verb }: Call, { store }: History): boolean => verb === (store.readable ? 'add' : 'write');

/** Whether the request found its key taken, and a later read found no record, all before its response. */
export function sawRecordVanish({ calls, endedIn }: Run): boolean {
  let taken = false;
  for (const call of calls) {
    if (!isHeard(call) || !settledBy(call, endedIn)) continue;
    if (taken && foundNothing(call)) return true;
    taken ||= call.verb === 'read' ? call.seen !== null : call.refused;
  }
  return false;
}

/** Whether no fault hit the request's calls and its handler was not killed. */
export const untroubled = (run: Run): boolean => !run.storeFailed && !run.chargeFailed && run.end.kind !== 'killed';

/** Whether the request may have abandoned its claim: it was never answered, or one of its store calls failed. */
export const leftBehind = (run: Run): boolean => run.storeFailed || run.end.kind !== 'answered';

/** The state of a request's last charge call. */
export type ChargeState = 'none' | 'pending' | 'charged' | 'declined' | 'failed' | 'refused';
/**
 * Goes by the last charge call. `failed` means an injected fault, and `refused` means that the call itself was wrong.
 */
export function chargeState(run: Run): ChargeState {
  const last = run.creates.at(-1);
  if (!last) return 'none';
  if (last.outcome === null) return 'pending';
  if (last.outcome.kind === 'answered') return 'charged';
  if (last.outcome.kind === 'misused') return 'refused';
  if (last.outcome.code === 'CARD_DECLINED') return 'declined';
  return last.faulted ? 'failed' : 'refused';
}

/** The request's last charge call, if the processor refused it with KEY_REUSED. */
export function reusedKey(run: Run): Call | undefined {
  const last = run.creates.at(-1);
  return last?.outcome?.kind === 'failed' && last.outcome.code === 'KEY_REUSED' ? last : undefined;
}

/** Whether the processor declined the card in this call. */
export const isDecline = ({ outcome }: Call): boolean => outcome?.kind === 'failed' && outcome.code === 'CARD_DECLINED';

/** Whether the processor declined any of the request's charges. */
export const wasDeclined = (run: Run): boolean => run.creates.some(isDecline);

/** Whether the call wrote an entry, and has settled. */
export const hasClaimed = ({ claims }: Call): boolean => claims;

/** Whether the request got a final response and none of its store calls failed. */
export const isSettled = (run: Run): boolean => {
  const answer = answerOf(run);
  return answer !== null && isFinal(answer) && !run.storeFailed;
};

/** The calls that moved money for a request's payment, in order. */
export function movesOf({ payment }: Run, { ledger, runs }: History): Call[] {
  return ledger.filter(({ request }) => runs[request]!.payment === payment);
}

/** The first request of each payment. */
export function payments({ runs }: History): Run[] {
  const seen = new Set<string>();
  return runs.filter((run) => {
    const payment = run.payment;
    if (payment === null || seen.has(payment)) return false;
    seen.add(payment);
    return true;
  });
}

/** Turns a check of one request into a check of all, which returns the first finding. */
export const ofAnyRun =
  <Found>(check: (run: Run, history: History) => Found | null) =>
  (history: History): Found | null => {
    for (let index = 0; index < history.runs.length; index++) {
      const found = check(history.runs[index]!, history);
      if (found) return found;
    }
    return null;
  };
