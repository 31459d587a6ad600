/** Rules for processing: which handler may call the processor, and which records are final. */
import { finding, type Finding } from '../../../../../grader/check/finding.ts';
import { invariant } from '../../../../../grader/kit/invariant.ts';
import { epochMs } from '../environment.ts';
import { answerOf, createdAtOf, creates, ofAnyRun, sameBody, settledBy } from '../facts.ts';
import { resolvedNull, type Call, type History, type Run } from '../history.ts';
import { callMsMax, staleMs } from '../schedule.ts';
import { answered, charging, duplicateInFlight } from '../situations.ts';
import { isFinal } from '../store.ts';
import { because, clock, done, ended, made, Name, name, when } from '../words.ts';

/** A handler that charges after its store call failed has broken another rule first. */
const withoutClaim = ({ claimed }: Call, run: Run): boolean => run.storeFailed && !claimed;

export const chargedWithAClaim = invariant<History>({
  id: 'charged-with-a-claim',
  title: 'Only the handler that holds the claim charges',
  explanation:
    'Only an `insert` or `update` that resolves to true keeps other requests out. Without one, two servers can charge at once.',
  source: 'the prompt: “Only the claim holder charges”',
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
    'A client may retry as soon as it has an answer. If the write comes later, that retry finds the key still claimed, and nobody notices if the write fails.',
  source: 'the prompt: “Answer last”',
  reached: answered(({ calls }) => calls.some(({ settlesClaim }) => settlesClaim)),
  check: ofAnyRun((run) => {
    const answer = answerOf(run);
    if (!answer || run.storeFailedInTime) return null;
    const late = run.calls.find((call) => call.settlesClaim && call.effectIn! > run.endedIn && !call.slowed);
    if (!late) return null;
    return finding`${Name(run)} got ${answer.status} ${ended(run)}, but the ${late.name} that ${late.name === 'delete' ? 'releases its key' : 'saves its response'} only took effect ${done(late)}. A retry in between finds the key claimed, and a failure of that call goes unnoticed. Await it before responding.`;
  }),
});

/**
 * Explains a needless charge or a late write of `run`, if it comes from a takeover that was in order: a claim looked abandoned,
 * although its handler was still working.
 */
function lookedAbandoned(run: Run, call: Call, { runs }: History): Finding | null {
  for (const owner of runs) {
    const taken = owner.lostBy;
    if (!taken || !('expected' in taken.deed) || taken.deed.expected === null) continue;
    if (owner !== run && taken.request !== run.index) continue;
    const decidedIn = call.name === 'create' ? call.issuedIn : call.effectIn!;
    if (taken.effectIn! > decidedIn || owner.endedIn < taken.effectIn!) continue;
    const { expected } = taken.deed;
    const claim = owner.calls.findLast((one) => one.wrote && one.effectIn! < taken.effectIn!);
    if (!claim || taken.issuedAt - (expected - epochMs) <= staleMs) continue;
    const taker = name(runs[taken.request]!);
    const ageMs = claim.issuedAt - (expected - epochMs);
    const takeover = when(taken.effectIn!, taken.effectAt!, claim);
    if (createdAtOf(claim) === null || ageMs > callMsMax || taken.issuedAt - claim.issuedAt <= staleMs)
      return finding`${Name(owner)} had written its claim ${done(claim)} with a createdAt that was already ${clock(ageMs)} old, so ${taker} could take it over ${takeover}. Write a fresh now() when you claim.`;
    const retry =
      call.name === 'create' ? (creates(owner).findLast(({ issuedIn }) => issuedIn <= call.issuedIn) ?? claim) : call;
    return finding`${Name(owner)} had written its claim ${done(claim)}, and was still working when its createdAt was two minutes old, so ${taker} could take it over ${when(taken.effectIn!, taken.effectAt!, retry)}. Finish within two minutes, or renew createdAt.`;
  }
  return null;
}

export const oneCreateAtATime = invariant<History>({
  id: 'one-create-at-a-time',
  title: 'Only one charge call per key is in flight',
  explanation:
    'Two calls at once mean that the claim kept nobody out. Only the processor then stands between the customer and a double charge.',
  source: 'the prompt: “Never have two `create` calls in flight”',
  reached: duplicateInFlight,
  check: ofAnyRun((run, history) => {
    const { runs } = history;
    const call = creates(run).find(({ rival }) => rival && sameBody(runs[rival.request]!, run));
    if (!call || withoutClaim(call, run)) return null;
    const other = runs[call.rival!.request]!;
    const { lostBy } = other;
    const cause = lookedAbandoned(run, call, history);
    if (!cause && lostBy && lostBy.effectIn! <= call.issuedIn && lostBy.effectIn! > call.rival!.issuedIn)
      return finding`${Name(other)} called create ${made(call.rival!)} and was still waiting for it when ${lostBy.request === other.index ? 'its own handler' : name(runs[lostBy.request]!)} ${lostBy.name === 'delete' ? 'deleted its record' : 'took over its record'} ${done(lostBy)}. So ${name(run)} also called create ${made(call, lostBy)}: two calls in flight for one Idempotency-Key.`;
    const found = finding`${Name(other)} called create ${made(call.rival!)}, and ${other === run ? 'its handler' : name(run)} called it for the same Idempotency-Key ${made(call)}, while the first call was still in flight.`;
    return because(found, cause);
  }),
});

export const noReprocessing = invariant<History>({
  id: 'no-reprocessing',
  title: 'No charge call follows a final response',
  explanation:
    'The payment is already decided. Another call relies on the processor to remember it, and charges twice if it does not.',
  source: 'the prompt: “Never call `create` after a final answer is stored”',
  reached: answered(({ found }) => !!found?.response && isFinal(found.response)),
  check: ofAnyRun((run, history) => {
    const call = creates(run).find(({ known }) => known);
    if (!call || withoutClaim(call, run)) return null;
    const { event, response } = call.known!;
    const found = finding`The final response, ${response.status}, was stored ${when(event, history.happenings[event]!.at)}, but ${name(run)} called create for the same Idempotency-Key ${made(call)}.`;
    return because(found, lookedAbandoned(run, call, history));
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
    'Retries are answered from this record. If it changes, or is completed before the charge has an outcome, clients hear different things about one payment.',
  source: 'rocket-rides-atomic: a finished key only replays; the prompt: “A completed record stays”',
  reached: answered(({ found }) => found?.status === 'completed'),
  check(history) {
    const { overwrites, runs, calls, happenings } = history;
    const early = calls.find((call) => call.completes && hasNoOutcomeYet(runs[call.request]!, call));
    if (early) {
      const run = runs[early.request]!;
      const [charge] = creates(run);
      return finding`${Name(run)} marked its record 'completed' ${done(early)}, before its call to create ${made(charge!, early)} had an outcome. Until then, the status must be 'in_progress'.`;
    }
    const [first] = overwrites;
    if (!first) return null;
    const { call, was, words } = first;
    const run = runs[call.request]!;
    const found = finding`The record was completed ${was.response ? `with ${was.response.status}` : 'without a response'} ${when(was.event, happenings[was.event]!.at)}, but ${name(run)} ${words} ${done(call)}.`;
    return because(found, run.lostBy && lookedAbandoned(run, call, history));
  },
});
