/** Rules for the key itself: a request needs one, each is a payment of its own, and a free key is charged. */
import { finding, type Finding } from '#grader/check/finding.ts';
import { defineRule } from '#grader/kit/scenario/rule.ts';
import { described } from '#grader/sim/described.ts';
import type { History } from '../../world/history.ts';
import {
  answerText,
  arrived,
  because,
  done,
  ended,
  headed,
  keyText,
  made,
  Name,
  name,
  when,
} from '../../world/phrases.ts';
import type { Call, Run } from '../../world/runs.ts';
import {
  answerOf,
  isBefore,
  isCharged,
  isSettled,
  leftBehind,
  movesOf,
  namedId,
  ofAnyRun,
  overlap,
  reusedKey,
  sameBody,
  settledBy,
  untroubled,
  wasDeclined,
} from './facts.ts';
import { lastCallOf } from './last-call.ts';
import { answered, movedMoney, wasCharged } from './situations.ts';

export const missingKeyRefused = defineRule<History>({
  id: 'missing-key-refused',
  title: 'A request gets 400 if, and only if, it has no key',
  headline: 'A request without a key was not refused at once',
  explanation:
    'Without a key, a retry looks like a new payment, so nothing may be stored or charged. An empty key counts as missing.',
  source: 'IETF draft Idempotency-Key, section 2.7',
  reached: answered(({ plan }) => !plan.key),
  check: ofAnyRun((run, { store }): Finding | null => {
    if (run.plan.key) return answerOf(run)?.status === 400 ? refusedWithAKey(run) : null;
    const what = run.plan.key === null ? 'without an Idempotency-Key' : 'with an empty Idempotency-Key';
    const [charge] = run.creates;
    if (charge)
      return finding`${Name(run)} arrived ${what} ${arrived(run)}, and its handler called create ${made(charge)}.`;
    const call = run.storeCalls.find(({ verb }) => verb === 'add' || !store.readable);
    if (call)
      return finding`${Name(run)} arrived ${what} ${arrived(run)}, and its handler ${call.verb === 'add' ? 'inserted a record' : `called ${call.name}`} ${made(call)}.`;
    const answer = answerOf(run);
    if (!answer || answer.status === 400 || run.storeFailed) return null;
    return finding`${Name(run)} arrived ${what} ${arrived(run)} and got ${answer.status} ${ended(run)}; expected 400.`;
  }),
});

/** Any text is a valid key, so a handler that refuses one has most likely read the wrong header name. */
const refusedWithAKey = (run: Run): Finding =>
  headed(
    'A request with a key got 400',
    finding`${Name(run)} arrived with the Idempotency-Key ${keyText(run)} ${arrived(run)}, but got 400 ${ended(run)} as if it had none. Header names are lower case, as in headers['idempotency-key'], and any non-empty string is a valid key.`,
  );

export const differentKeysAreDifferentPayments = defineRule<History>({
  id: 'different-keys-are-different-payments',
  title: 'Different keys are different payments',
  headline: 'Two keys were treated as one payment',
  explanation: 'Two orders may have the same price and card. If they share a charge, one of them is never paid.',
  source: 'IETF draft Idempotency-Key, section 2: the key identifies the request',
  reached: answered(
    (run, { runs }) => wasCharged(run) && runs.some((other) => other.plan.key !== run.plan.key && movedMoney(other)),
  ),
  check: ofAnyRun((run, history) => {
    const { runs, calls } = history;
    const answer = answerOf(run);
    if (!answer || !run.plan.key) return null;
    if (!isCharged(answer)) return refusedByAnotherKey(run, history);
    const move = calls.find(({ moved }) => moved && moved.id === namedId(run));
    const owner = move && runs[move.request]!;
    if (!owner || owner.plan.key === run.plan.key) return null;
    const mixed =
      run.creates.find(
        ({ charge }) => charge?.idempotencyKey && charge.idempotencyKey === move.charge?.idempotencyKey,
      ) ?? run.storeCalls.find(({ storeKey }) => owner.calls.some((call) => call.storeKey === storeKey));
    const how = mixed ? `, and both used the same ${mixed.name === 'create' ? 'downstream' : 'store'} key` : '';
    return finding`${Name(owner)} arrived with the key ${keyText(owner)} ${arrived(owner)}, and ${name(run)} followed with a different key, ${keyText(run)}. It got the first request’s charge, ${String(namedId(run))}, ${when(run.endedIn, run.endedAt, mixed ?? run)}${how}.`;
  }),
});

/** The request's last call that met an entry from a request with another key, and that entry's write. */
function foreignEntry(run: Run, { calls, runs }: History): { mixed: Call; write: Call; owner: Run } | null {
  const foreign = calls.filter(
    ({ wrote, after, request }) => wrote && after && runs[request]!.plan.key !== run.plan.key,
  );
  const writes = new Map(foreign.map((call) => [call.after, call]));
  const mixed = run.storeCalls.findLast(({ seen }) => writes.has(seen));
  const write = mixed && writes.get(mixed.seen);
  return write ? { mixed, write, owner: runs[write.request]! } : null;
}

/** Explains a refusal that comes from an entry for all keys, such as a circuit breaker's count of failures. */
function leftByAFailure(run: Run, history: History): Finding | null {
  const met = foreignEntry(run, history);
  if (!met || (untroubled(met.owner) && !wasDeclined(met.owner))) return null;
  const { mixed, write, owner } = met;
  if (mixed.storeKey!.includes(run.plan.key!)) return null;
  return finding`${Name(owner)} had met a failure, and written the store key ${described(mixed.storeKey)} ${done(write)}. ${Name(run)} found that entry ${done(mixed)}. Once a fault is over, payments must work again.`;
}

/** The names that a handler made from two keys collide, so one payment's entry keeps the other from being charged. */
function refusedByAnotherKey(run: Run, history: History): Finding | null {
  if (!untroubled(run) || run.creates.length > 0 || run.mates.length > 0) return null;
  const met = foreignEntry(run, history);
  if (!met || leftByAFailure(run, history)) return null;
  const { mixed, owner } = met;
  return finding`${Name(owner)} arrived with the key ${keyText(owner)} ${arrived(owner)}, and ${name(run)} followed with a different key, ${keyText(run)}. It got ${answerOf(run)!.status} ${when(run.endedIn, run.endedAt, mixed)}, and both used the store key ${described(mixed.storeKey)}.`;
}

export const firstRequestIsCharged = defineRule<History>({
  id: 'first-request-is-charged',
  title: 'A request with a free key is charged, and gets 200 or 201',
  headline: 'A good payment did not get 200 or 201',
  explanation: 'Refusing every payment would never charge twice, but nobody could pay.',
  source: 'the task: “Statuses”',
  reached: answered((run) => run.found === null && wasCharged(run)),
  check: ofAnyRun((run, history) => {
    const answer = answerOf(run);
    const { mates } = run;
    if (!answer || !run.plan.key || !untroubled(run) || isCharged(answer) || answer.status === 400) return null;
    const made201 = run.creates.find(({ outcome }) => outcome?.kind === 'answered');
    if (made201 && !settledBy(made201, run.endedIn))
      return finding`${Name(run)} got ${answer.status} ${ended(run)}, before its call to create ${made(made201)} had resolved. Await the charge, which went on to succeed.`;
    if (made201)
      return finding`${Name(run)} called create ${made(made201)} and the charge succeeded, but the request got ${answerText(run)} ${ended(run)}; expected 200 or 201.`;
    const clean = mates.every((mate) => untroubled(mate) && !leftBehind(mate));
    const free = run.found === null && mates.every((mate) => isBefore(mate, run) && !isSettled(mate));
    const nobody =
      clean && mates.length > 0 && mates.every((mate) => overlap(mate, run)) && movesOf(run, history).length === 0;
    const declined = [run, ...mates].some(wasDeclined);
    // Under a released key the processor may still know another body's charge.
    const isAnothers = reusedKey(run) !== undefined && mates.some((mate) => !sameBody(mate, run));
    const isMalformed = run.creates.at(-1)?.outcome?.kind === 'misused';
    if ((!free && !nobody) || declined || isAnothers || isMalformed) return null;
    const found = free
      ? finding`${Name(run)} arrived ${arrived(run)} while its key was free, but got ${answerText(run)} ${ended(run)}; expected 200 or 201.`
      : finding`${Name(run)} arrived ${arrived(run)} and got ${answer.status} ${ended(run)}, and no other request for its key was charged either. One of them must be.`;
    return because(found, leftByAFailure(run, history) ?? lastCallOf(run, history));
  }),
});
