/** Rules for processing: which handler may call the processor, and which records are final. */
import { finding } from '../../../../../grader/check/finding.ts';
import { invariant } from '../../../../../grader/kit/invariant.ts';
import { answerOf, creates, ofAnyRun, sameBody, settledBy, wasSlowed } from '../facts.ts';
import { resolvedNull, type Call, type History, type Run } from '../history.ts';
import { answered, charging, duplicateInFlight } from '../situations.ts';
import { isFinal } from '../store.ts';
import { done, ended, made, Name, name, when } from '../words.ts';

/** A handler that charges after its store call failed has broken another rule first. */
const withoutClaim = ({ claimed }: Call, run: Run): boolean => run.storeFailed && !claimed;

export const chargedWithAClaim = invariant<History>({
  id: 'charged-with-a-claim',
  title: 'Only the handler that holds the claim charges',
  explanation:
    'A handler has claimed the key once its own insert or update has resolved to true. Nothing else keeps other handlers out.',
  source: 'the contract: insert and update are atomic, and resolve to false if another handler holds the key',
  reached: charging,
  check: ofAnyRun((run) => {
    const call = run.plan.key && !run.storeFailed ? creates(run).find(({ claimed }) => !claimed) : undefined;
    if (!call) return null;
    const before = run.calls.filter((other) => settledBy(other, call.issuedIn));
    const lost = before.findLast(isAnsweredWrite);
    const earlier = run.calls.filter(({ id }) => id < call.id);
    const pending = earlier.find((other) => other.name === 'insert' && !settledBy(other, call.issuedIn));
    if (!lost && pending)
      return finding`${Name(run)} called create ${made(call, pending)}, before its call to insert ${made(pending)} had resolved. Await the insert and check that it resolves to true.`;
    if (!lost)
      return finding`${Name(run)} called create ${made(call)} without having claimed the key: none of its insert or update calls had resolved to true.`;
    const gone = before.some((other) => other.id > lost.id && foundNothing(other));
    return finding`${Name(run)}’s ${lost.name} resolved to false ${done(lost)}: another request had the key. ${gone ? 'The record was gone when get looked for it, and its' : 'Its'} handler called create ${made(call)} anyway, without a claim of its own.`;
  }),
});

const isAnsweredWrite = ({ name: called, outcome }: Call): boolean =>
  (called === 'insert' || called === 'update') && outcome?.kind === 'answered';

const foundNothing = ({ name: called, outcome }: Call): boolean =>
  called === 'get' && outcome?.kind === 'answered' && outcome.value === resolvedNull;

export const savedBeforeAnswered = invariant<History>({
  id: 'saved-before-answered',
  title: 'The record is written before the response is sent',
  explanation:
    'Otherwise a retry can find a claim that no handler is working on, and a write that fails after the response goes unnoticed.',
  source: 'the contract: “Its answer comes last”',
  reached: answered(({ calls }) => calls.some(({ settlesClaim }) => settlesClaim)),
  check: ofAnyRun((run, { schedule }) => {
    const answer = answerOf(run);
    if (!answer || run.storeFailedInTime) return null;
    const late = run.calls.find(
      (call) => call.settlesClaim && call.effectIn! > run.endedIn && !wasSlowed(call, schedule),
    );
    if (!late) return null;
    return finding`${Name(run)} got ${answer.status} ${ended(run)}, but the ${late.name} that ${late.name === 'delete' ? 'releases its key' : 'saves its response'} only took effect ${done(late)}. A retry in between finds the key claimed, and a failure of that call goes unnoticed. Await it before responding.`;
  }),
});

export const oneCreateAtATime = invariant<History>({
  id: 'one-create-at-a-time',
  title: 'One charge call in flight per key',
  explanation: 'Two concurrent calls mean that two handlers each believed they held the key: a check-then-act race.',
  source: 'the contract: “Two calls in flight at once for one Idempotency-Key … are violations”',
  reached: duplicateInFlight,
  check: ofAnyRun((run, { runs }) => {
    const call = creates(run).find(({ rival }) => rival && sameBody(runs[rival.request]!, run));
    if (!call || withoutClaim(call, run)) return null;
    const other = runs[call.rival!.request]!;
    const { lostBy } = other;
    if (lostBy && lostBy.effectIn! <= call.issuedIn && lostBy.effectIn! > call.rival!.issuedIn)
      return finding`${Name(other)} called create ${made(call.rival!)} and was still waiting for it when ${lostBy.request === other.index ? 'its own handler' : name(runs[lostBy.request]!)} ${lostBy.name === 'delete' ? 'deleted its record' : 'took over its record'} ${done(lostBy)}. So ${name(run)} also called create ${made(call, lostBy)}: two calls in flight for one Idempotency-Key.`;
    return finding`${Name(other)} called create ${made(call.rival!)}, and ${other === run ? 'it' : name(run)} called it for the same Idempotency-Key ${made(call)}, while the first call was still in flight.`;
  }),
});

export const noReprocessing = invariant<History>({
  id: 'no-reprocessing',
  title: 'No charge call after a final response',
  explanation: 'Repeat the stored response, even if the processor’s own deduplication would hide the second call.',
  source: 'the contract: “… or a call after a final answer was stored, are violations: that is reprocessing”',
  reached: answered(({ found }) => !!found?.response && isFinal(found.response)),
  check: ofAnyRun((run, { happenings }) => {
    const call = creates(run).find(({ known }) => known);
    if (!call || withoutClaim(call, run)) return null;
    const { event, response } = call.known!;
    return finding`The final response, ${response.status}, was stored ${when(event, happenings[event]!.at)}, but ${name(run)} called create for the same Idempotency-Key ${made(call)}.`;
  }),
});

/** Whether the request calls the processor, but had no outcome from it yet when this call took effect. */
function hasNoOutcomeYet(run: Run, { effectIn }: Call): boolean {
  const charges = creates(run);
  return charges.length > 0 && !charges.some((charge) => settledBy(charge, effectIn!));
}

export const completedIsTerminal = invariant<History>({
  id: 'completed-is-terminal',
  title: 'A completed record is final',
  explanation:
    'It is never overwritten, reopened or deleted before its key expires, unless it holds a transient failure. So a record must not be marked completed before the charge.',
  source: 'rocket-rides-atomic: a finished key only replays; the contract: keys live for 24 hours',
  reached: answered(({ found }) => found?.status === 'completed'),
  check({ overwrites, runs, calls, happenings }) {
    const early = calls.find((call) => call.completes && hasNoOutcomeYet(runs[call.request]!, call));
    if (early) {
      const run = runs[early.request]!;
      const [charge] = creates(run);
      return finding`${Name(run)} marked its record 'completed' ${done(early)}, before its call to create ${made(charge!, early)} had an outcome. Until then, the status must be 'in_progress'.`;
    }
    const [first] = overwrites;
    if (!first) return null;
    const { call, was, words } = first;
    return finding`The record was completed ${was.response ? `with ${was.response.status}` : 'without a response'} ${when(was.event, happenings[was.event]!.at)}, but ${name(runs[call.request]!)} ${words} ${done(call)}.`;
  },
});
