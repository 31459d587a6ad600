/** Rules of the key: who may use it, for what, and how long. */
import { finding, type Finding } from '../../../../../grader/check/finding.ts';
import { invariant } from '../../../../../grader/kit/invariant.ts';
import {
  answerOf, chargeState, creates, isBefore, isCharged, isSettled, leftBehind, matesOf, movesOf, ofAnyRun, overlap, sameBody, untroubled,
  wasDeclined,
} from '../facts.ts'; // prettier-ignore
import { epochMs } from '../environment.ts';
import type { Call, History, Run } from '../history.ts';
import { bodies, dayMs, staleMs } from '../schedule.ts';
import {
  answered,
  claimFound,
  duplicateInFlight,
  repeated,
  retried,
  sameBodyAgain,
  wasCharged,
} from '../situations.ts';
import { sameResponse } from '../store.ts';
import { answerText, arrived, clock, done, ended, keyText, made, moneyText, Name, name, when } from '../words.ts';

/** For how long a call has inserted its record; null where it has not. */
function livesMs({ name: called, outcome, args }: Call): number | null {
  if (called !== 'insert' || outcome?.kind !== 'answered' || outcome.value !== yes) return null;
  return (JSON.parse(args) as [unknown, unknown, { ttlMs: number }])[2].ttlMs;
}
const yes = '{"value":true}';
const hourMs = 3_600_000;

const hasClaimed = ({ name: called, outcome }: Call): boolean =>
  (called === 'insert' || called === 'update') && outcome?.kind === 'answered' && outcome.value === yes;

/** The call that inserted a request's record for less than a day, if it was gone when the other one came: nobody can repeat it. */
function expiredEarly(first: Run, run: Run): Call | undefined {
  if (run.found !== null) return undefined;
  return first.calls.find((call) => {
    const ms = livesMs(call);
    return ms !== null && ms < dayMs && call.settledAt! + ms <= run.arrivedAt;
  });
}

export const missingKeyRefused = invariant<History>({
  id: 'missing-key-refused',
  title: 'Missing key: 400, and nothing happens',
  explanation: 'An empty key counts as missing.',
  source: 'IETF draft Idempotency-Key, section 2.7; the contract: “400 without a key”',
  reached: answered(({ plan }) => !plan.key),
  check: ofAnyRun((run): Finding | null => {
    if (run.plan.key) return answerOf(run)?.status === 400 ? refusedWithAKey(run) : null;
    const what = run.plan.key === null ? 'without an Idempotency-Key' : 'with an empty Idempotency-Key';
    const [charge] = creates(run);
    if (charge)
      return finding`${Name(run)} arrived ${what} ${arrived(run)}, and its handler called create ${made(charge)}.`;
    const claim = run.calls.find((call) => call.name === 'insert');
    if (claim)
      return finding`${Name(run)} arrived ${what} ${arrived(run)}, and its handler inserted a record ${made(claim)}.`;
    const answer = answerOf(run);
    if (!answer || answer.status === 400 || run.storeFailed) return null;
    return finding`${Name(run)} arrived ${what} ${arrived(run)} and got ${answer.status} ${ended(run)}; expected 400.`;
  }),
});

/** Any text is a key, so a handler that refuses one has most likely looked for it under another name. */
const refusedWithAKey = (run: Run): Finding =>
  finding`${Name(run)} arrived with the Idempotency-Key ${keyText(run)} ${arrived(run)}, but got 400 ${ended(run)} as if it had none. Header names are lower case, as in headers['idempotency-key'], and any non-empty string is a valid key.`;

export const otherBodyRefused = invariant<History>({
  id: 'other-body-refused',
  title: 'Same key, different body: 422',
  explanation:
    '409 is also accepted while the first request is in flight. The new body is never charged, and the first payment’s response is kept.',
  source: 'IETF draft Idempotency-Key, section 2.7; the contract: “422 key reused with another body”',
  reached: repeated((run, first) => !sameBody(first, run) && isBefore(first, run) && isSettled(first)),
  check: ofAnyRun((run, history) => {
    const answer = answerOf(run);
    for (const first of matesOf(run, history)) {
      if (sameBody(first, run) || expiredEarly(first, run) || tookAnothersClaim(first, history)) continue;
      const charged = movesOf(run, history)[0]?.request === first.index;
      if (isBefore(first, run) && isSettled(first)) {
        const [call] = creates(run);
        if (call && (call.claimed || !run.storeFailed))
          return finding`${Name(first)} got its response ${ended(first)}, and ${name(run)}, with the same key but a different body, called create ${made(call)}.`;
        if (
          answer &&
          answer.status !== 422 &&
          !run.storeFailed &&
          !matesOf(run, history).some((mate) => overlap(mate, run))
        )
          return finding`${Name(first)} got its response ${ended(first)}, and ${name(run)}, with the same key but a different body, got ${answer.status} ${ended(run)}; expected 422.`;
      } else if (creates(run).some(({ rival }) => rival?.request === first.index)) {
        return finding`${Name(first)} arrived ${arrived(first)} and was still in flight when ${name(run)}, with the same key but a different body, called create ${made(creates(run).find(({ rival }) => rival?.request === first.index)!)}.`;
      } else if (
        overlap(first, run) &&
        creates(run).length === 0 &&
        charged &&
        untroubled(first) &&
        untroubled(run) &&
        answer
      ) {
        if (answer.status !== 422 && answer.status !== 409)
          return finding`${Name(first)} arrived ${arrived(first)} and was still in flight when ${name(run)}, with the same key but a different body, got ${answer.status} ${ended(run)}; expected 422 or 409.`;
      }
    }
    return null;
  }),
});

/** What follows from that is no news: the next rule tells it. */
const tookAnothersClaim = (run: Run, { runs }: History): boolean =>
  runs.some((owner) => owner.lostBy?.request === run.index && !sameBody(owner, run));

export const leftClaimKeepsItsBody = invariant<History>({
  id: 'left-claim-keeps-its-body',
  title: 'An abandoned claim is taken over only for the same body',
  explanation: 'The money may already have moved. A different body with that key is refused, however old the claim is.',
  source: 'the contract: “A claim that was left behind is taken over for the same body only”',
  reached: repeated((run, first) => claimFound(run) === 'abandoned' && !sameBody(first, run)),
  check: ofAnyRun((owner, { runs }) => {
    const taken = owner.lostBy;
    const run = taken && runs[taken.request]!;
    if (!run || sameBody(run, owner) || run.payment !== owner.payment) return null;
    const call = creates(run).find(({ id }) => id > taken.id);
    if (!call) return null;
    return finding`${Name(owner)} had claimed the key for ${bodyText(owner)} ${arrived(owner)}. ${Name(run)}, for ${bodyText(run)}, took over that claim ${done(taken)} and called create ${made(call, taken)}. A different body must be refused, however old the claim is.`;
  }),
});

export const youngClaimLeftAlone = invariant<History>({
  id: 'young-claim-left-alone',
  title: 'Only a claim that is more than two minutes old is taken over',
  explanation: 'A newer claim may belong to a slow request that is still running.',
  source: 'the contract: “a claim whose `createdAt` is more than two minutes old was left behind”',
  reached: answered((run) => claimFound(run) === 'young'),
  check: ofAnyRun((owner, { runs }) => {
    const taken = owner.lostBy;
    if (taken?.name !== 'update' || taken.request === owner.index) return null;
    // A failure that passes may be left in the record, for the next request to reopen: that is no claim any more.
    if (taken.reopens || runs[taken.request]!.found?.response) return null;
    if (owner.end.kind === 'answered' && owner.endedAt <= taken.issuedAt) return null;
    const expected = (JSON.parse(taken.args) as [unknown, unknown, { createdAt?: number }?])[2]?.createdAt;
    const age = expected === undefined ? Infinity : taken.issuedAt - (expected - epochMs);
    if (age > staleMs) return null;
    return finding`${Name(owner)} had claimed the key ${arrived(owner)}, and ${name(runs[taken.request]!)} took over that claim when it was ${clock(age)} old, with an update ${done(taken)}. A claim counts as abandoned only once it is more than two minutes old.`;
  }),
});

/** "19.99 EUR with tok_4242". */
const bodyText = ({ plan }: Run): string => {
  const { amount, currency, card_token } = bodies[plan.body]!;
  return `${moneyText(amount, currency)} with ${card_token}`;
};

/** Another request with the same body, if this one was refused as if there were none: all others under its key have that body. */
function takenForAnother(run: Run, history: History, of: (mate: Run) => boolean): Run | undefined {
  if (answerOf(run)?.status !== 422 || chargeState(run) === 'refused') return undefined;
  const mates = matesOf(run, history);
  // Whose fingerprint was in the record? One of theirs.
  const owners = mates.filter(({ calls }) => calls.some(hasClaimed));
  return mates.every((mate) => sameBody(mate, run)) && owners.every(of) ? owners[0] : undefined;
}

export const sameBodyIsTheSameRequest = invariant<History>({
  id: 'same-body-is-the-same-request',
  title: 'The same body is the same request',
  explanation: 'A fingerprint that includes the time, a random value or the attempt number rejects every retry.',
  source: 'the contract: “422 key reused with another body”',
  reached: sameBodyAgain({ reordered: false, proxied: false }),
  check: ofAnyRun((run, history) => {
    const { reordered, proxied } = run.plan;
    const other = takenForAnother(run, history, ({ plan }) => plan.reordered === reordered && plan.proxied === proxied);
    if (!other) return null;
    const unread = run.calls.find((call) => call.name === 'get' && (call.settledIn < 0 || call.settledIn > run.endedIn)); // prettier-ignore
    if (unread)
      return finding`${Name(run)}, with the same headers and body as ${name(other)}, got 422 ${ended(run)}, before its call to get ${made(unread)} had resolved. Await the record first.`;
    return finding`${Name(other)} arrived ${arrived(other)}, and ${name(run)} followed with identical headers and body. It got 422 ${ended(run)} as if its body were different.`;
  }),
});

export const headersDoNotMatter = invariant<History>({
  id: 'headers-do-not-matter',
  title: 'Other headers do not matter',
  explanation: 'Proxies and tracing add headers that differ from one attempt to the next. Only the body is compared.',
  source: 'the contract: `requestHash`, of the body; IETF draft Idempotency-Key, section 2.4',
  reached: sameBodyAgain({ reordered: false, proxied: true }),
  check: ofAnyRun((run, history) => {
    const { reordered, proxied } = run.plan;
    const other = takenForAnother(run, history, ({ plan }) => plan.reordered === reordered && plan.proxied !== proxied);
    if (!other) return null;
    return finding`${Name(other)} arrived ${arrived(other)}, and ${name(run)} followed with the same key and body but different headers, such as traceparent. It got 422 ${ended(run)} as if its body were different.`;
  }),
});

export const memberOrderDoesNotMatter = invariant<History>({
  id: 'member-order-does-not-matter',
  title: 'The order of a body’s fields does not matter',
  explanation: 'The same fields with the same values are the same request, in any order.',
  source: 'the contract: `hash` is of canonical JSON; RFC 8785',
  reached: sameBodyAgain({ reordered: true, proxied: false }),
  check: ofAnyRun((run, history) => {
    const { reordered, proxied } = run.plan;
    const other = takenForAnother(run, history, ({ plan }) => plan.reordered !== reordered && plan.proxied === proxied);
    if (!other) return null;
    return finding`${Name(other)} arrived ${arrived(other)}, and ${name(run)} followed with the same body fields in a different order. It got 422 ${ended(run)} as if it were a different request.`;
  }),
});

export const inFlightDuplicate = invariant<History>({
  id: 'in-flight-duplicate-refused-or-waits',
  title: 'A duplicate in flight: 409, or the first response',
  explanation: 'The handler refuses the duplicate, or waits and repeats the first request’s response.',
  source: 'the contract: “409 while the first is in flight (or wait for it, then repeat its answer)”',
  reached: duplicateInFlight,
  check: ofAnyRun((run, history) => {
    const answer = answerOf(run);
    const mates = matesOf(run, history);
    const first = mates.find((mate) => overlap(mate, run) && sameBody(mate, run));
    // Who asked the processor is no duplicate: that is judged by what the processor said.
    if (!answer || !first || answer.status === 409 || answer.status === 400 || creates(run).length > 0) return null;
    if (![run, ...mates].every((one) => untroubled(one) && sameBody(one, run))) return null;
    if (answer.status === 402 && [run, ...mates].some(wasDeclined)) return null;
    if (!isCharged(answer) && !mates.some((mate) => creates(mate).length > 0 && wasRepeated(run, mate)))
      return finding`${Name(first)} arrived ${arrived(first)} and was still in flight when ${name(run)}, its duplicate, got ${answer.status} ${ended(run)}; expected 409 or the first request’s response.`;
    if (!isCharged(answer)) return null;
    const winner = history.runs[movesOf(run, history)[0]?.request ?? run.index]!;
    const told = answerOf(winner);
    if (winner === run || !told || !isCharged(told) || sameResponse(told, answer)) return null;
    return finding`${Name(winner)} got ${answerText(winner)} ${ended(winner)}, but its duplicate, ${name(run)}, got ${answerText(run)} ${ended(run)}. The responses must match.`;
  }),
});

/** A final answer that a later request with the same body must repeat; undefined where it need not. */
function toRepeat(run: Run, history: History): Run | undefined {
  const mates = matesOf(run, history);
  if (!untroubled(run) || mates.some((mate) => overlap(mate, run))) return undefined;
  return mates.find((mate) => isBefore(mate, run) && isSettled(mate) && sameBody(mate, run));
}

const wasRepeated = (run: Run, first: Run): boolean => {
  const [answer, told] = [answerOf(run), answerOf(first)];
  return !answer || !told || sameResponse(answer, told);
};

export const replayRepeatsTheAnswer = invariant<History>({
  id: 'replay-repeats-the-answer',
  title: 'A retry gets the same response',
  explanation: 'Same status, same body, same charge id: the client must not be able to tell the difference.',
  source: 'Stripe API, Idempotent requests; IETF draft, section 2.6',
  reached: retried((first) => isSettled(first) && wasCharged(first)),
  check: ofAnyRun((run, history) => {
    const first = toRepeat(run, history);
    if (first && answerOf(first)!.status !== 402 && !expiredEarly(first, run) && !wasRepeated(run, first))
      return finding`${Name(first)} got ${answerText(first)} ${ended(first)}, but its retry, ${name(run)}, got ${answerText(run)} ${ended(run)}. The responses must match.`;
    const answer = answerOf(run);
    const mates = matesOf(run, history);
    // What could not be stored was answered all the same.
    const unsaved = mates.find((mate) => isBefore(mate, run) && sameBody(mate, run) && wasCharged(mate));
    if (unsaved && wasCharged(run) && !expiredEarly(unsaved, run) && !wasRepeated(run, unsaved))
      return finding`${Name(unsaved)} got ${answerText(unsaved)} ${ended(unsaved)}, but its retry, ${name(run)}, got ${answerText(run)} ${ended(run)}. The responses must match.`;
    // A handler that was killed had answered nobody, but what it stored is the answer.
    const { found } = run;
    const writer = mates.find((mate) => isBefore(mate, run) && mate.end.kind === 'killed');
    const stored = found?.status === 'completed' ? found.response : null;
    if (!writer || !answer || !stored || !isCharged(stored) || sameResponse(stored, answer)) return null;
    if (!untroubled(run) || mates.some((mate) => overlap(mate, run) || !sameBody(mate, run))) return null;
    return finding`${Name(writer)} was killed ${ended(writer)} after storing a ${stored.status} response, but its retry, ${name(run)}, got ${answerText(run)} ${ended(run)} instead of the stored response.`;
  }),
});

export const declinedIsFinal = invariant<History>({
  id: 'declined-is-final',
  title: 'A decline is final: 402, repeated on retry',
  explanation: 'A retry gets the same response, and the processor is not called again.',
  source: 'the contract: “402 declined”, “CARD_DECLINED (final, …)”',
  reached: retried(wasDeclined),
  check: ofAnyRun((run, history): Finding | null => {
    const answer = answerOf(run);
    const declined = creates(run).find(({ outcome }) => outcome?.kind === 'failed' && outcome.code === 'CARD_DECLINED');
    if (answer && declined && !run.storeFailed && !creates(run).some(({ outcome }) => outcome?.kind === 'answered'))
      if (answer.status !== 402)
        return finding`${Name(run)} called create ${made(declined)} and the card was declined, but the request got ${answer.status} ${ended(run)}; expected 402.`;
    const mates = matesOf(run, history);
    const first = mates.find((mate) => isBefore(mate, run) && isSettled(mate) && answerOf(mate)!.status === 402 && sameBody(mate, run)); // prettier-ignore
    const [again] = creates(run);
    if (first && again && !expiredEarly(first, run))
      return finding`${Name(first)} got 402 ${ended(first)}, but its retry, ${name(run)}, called create again ${made(again)}.`;
    const earlier = toRepeat(run, history);
    if (!earlier || answerOf(earlier)!.status !== 402 || wasRepeated(run, earlier)) return null;
    if (expiredEarly(earlier, run)) return null;
    return finding`${Name(earlier)} got ${answerText(earlier)} ${ended(earlier)}, but its retry, ${name(run)}, got ${answerText(run)} ${ended(run)}. A decline is final.`;
  }),
});

export const keysLiveForADay = invariant<History>({
  id: 'keys-live-24-hours',
  title: 'A key lives for 24 hours',
  explanation: 'A retry within that time gets the first response, and nothing is processed again.',
  source: 'the contract: “Keys live for 24 hours: 86,400,000 ms”',
  reached: repeated((run, first) => run.found !== null && run.arrivedAt - first.arrivedAt > dayMs - hourMs),
  check: ofAnyRun((run, history) => {
    const first = toRepeat(run, history);
    const insert = first && expiredEarly(first, run);
    if (!insert) return null;
    return finding`${Name(first)} inserted its record ${done(insert)} with a ttlMs of ${livesMs(insert)!}, so the record was gone when its retry, ${name(run)}, arrived ${when(run.startedIn, run.arrivedAt, insert)}. Keys must live for 24 hours (${dayMs} ms).`;
  }),
});

export const keysExpire = invariant<History>({
  id: 'keys-expire',
  title: 'After 24 hours the key is free',
  explanation: 'Once the store and the processor have forgotten the key, a new payment can use it, with any body.',
  source: 'the contract: “`ttlMs` after this the key is gone”',
  reached: answered((run, { runs }) =>
    runs.some((old) => old.epoch < run.epoch && old.plan.key === run.plan.key && old.calls.some(hasClaimed)),
  ),
  check: ofAnyRun((run, history) => {
    if (
      run.epoch === 0 ||
      !run.plan.key ||
      answerOf(run)?.status === 400 ||
      !untroubled(run) ||
      matesOf(run, history).length > 0
    )
      return null;
    const before = history.runs.find((other) => other.epoch < run.epoch && other.plan.key === run.plan.key);
    const answer = answerOf(run);
    if (!before || !answer || (isCharged(answer) && run.calls.some(({ moved }) => moved))) return null;
    const insert = before.calls.find((call) => (livesMs(call) ?? 0) > dayMs);
    if (insert)
      return finding`${Name(before)} inserted its record ${done(insert)} with a ttlMs of ${livesMs(insert)!}, and ${name(run)}, which used the key again ${arrived(run)}, got ${answer.status} ${when(run.endedIn, run.endedAt, insert)} without a new charge. Keys must live for 24 hours (${dayMs} ms).`;
    return finding`${Name(before)} used the key ${arrived(before)}, and ${name(run)} used it again ${arrived(run)}, a minute after its 24 hours were up. It got ${answer.status} ${ended(run)} without a new charge.`;
  }),
});

export const firstRequestIsCharged = invariant<History>({
  id: 'first-request-is-charged',
  title: 'A request with a free key is charged: 200 or 201',
  explanation: 'If nothing fails, the payment goes through and the response says so.',
  source: 'the contract: “200 or 201 with the charge’s id as `body.id`”',
  reached: answered((run) => run.found === null && wasCharged(run)),
  check: ofAnyRun((run, history) => {
    const answer = answerOf(run);
    const mates = matesOf(run, history);
    if (!answer || !run.plan.key || !untroubled(run) || isCharged(answer) || answer.status === 400) return null;
    const made201 = creates(run).find(({ outcome }) => outcome?.kind === 'answered');
    if (made201)
      return finding`${Name(run)} called create ${made(made201)} and the charge succeeded, but the request got ${answer.status} ${ended(run)}; expected 200 or 201.`;
    const clean = mates.every((mate) => untroubled(mate) && !leftBehind(mate));
    const free = run.found === null && mates.every((mate) => isBefore(mate, run) && !isSettled(mate));
    const nobody =
      clean && mates.length > 0 && mates.every((mate) => overlap(mate, run)) && movesOf(run, history).length === 0;
    const declined = [run, ...mates].some((one) => creates(one).some(({ outcome }) => outcome?.kind === 'failed' && outcome.code === 'CARD_DECLINED')); // prettier-ignore
    // Under a released key the processor may still know another body's charge.
    if ((!free && !nobody) || declined || chargeState(run) === 'refused') return null;
    return finding`${Name(run)} arrived ${arrived(run)} while its key was free, but got ${answer.status} ${ended(run)}; expected 200 or 201.`;
  }),
});
