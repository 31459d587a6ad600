/** Rules for the body behind a key: a different body is refused, and the same body is recognised. */
import { finding } from '../../../../../grader/check/finding.ts';
import { invariant } from '../../../../../grader/kit/invariant.ts';
import {
  answerOf,
  chargeState,
  creates,
  isBefore,
  isSettled,
  matesOf,
  movesOf,
  ofAnyRun,
  overlap,
  sameBody,
  untroubled,
  hasClaimed,
  settledBy,
} from '../facts.ts';
import type { History, Run } from '../history.ts';
import { bodies } from '../schedule.ts';
import { claimFound, repeated, sameBodyAgain } from '../situations.ts';
import { arrived, done, ended, made, moneyText, Name, name } from '../words.ts';
import { expiredEarly } from './retention.ts';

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

/** The next rule reports this, so its consequences are not reported here. */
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

/** "19.99 EUR with tok_4242". */
const bodyText = ({ plan }: Run): string => {
  const { amount, currency, card_token } = bodies[plan.body]!;
  return `${moneyText(amount, currency)} with ${card_token}`;
};

/**
 * If this request got 422 although all requests under its key have the same body, returns one that had claimed the key.
 * All such claimants must satisfy `of`.
 */
function takenForAnother(run: Run, history: History, of: (mate: Run) => boolean): Run | undefined {
  if (answerOf(run)?.status !== 422 || chargeState(run) === 'refused') return undefined;
  const mates = matesOf(run, history);
  // The record held the fingerprint of one of these.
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
    const unread = run.calls.find((call) => call.name === 'get' && !settledBy(call, run.endedIn));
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
