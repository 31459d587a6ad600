/** Rules for the body behind a key: a different body is refused, and the same body is recognised. */
import { finding, type Finding } from '#grader/check/finding.ts';
import { defineRule } from '#grader/kit/scenario/rule.ts';
import type { History } from '../../world/history.ts';
import { arrived, because, differenceText, ended, headed, made, Name, name, when } from '../../world/phrases.ts';
import type { Run } from '../../world/runs.ts';
import {
  answerOf,
  chargeState,
  hasClaimed,
  isBefore,
  isCharged,
  isSettled,
  metBeforeAnswer,
  movesOf,
  ofAnyRun,
  sameBody,
  sawRecordVanish,
  settledBy,
  untroubled,
} from './facts.ts';
import { whyHashesDiffer, whyHashesMatch } from './hashes.ts';
import { lastCallOf } from './last-call.ts';
import { expiredEarly, wasOverFor } from './retention.ts';
import { repeated, sameBodyAgain } from './situations.ts';
import { gaveUpOnRead } from './slow-reads.ts';
import { wayPast } from './way-in.ts';

export const otherBodyRefused = defineRule<History>({
  id: 'other-body-refused',
  title: 'A different body under a used key gets 422',
  headline: 'A different body under a used key was not refused with 422',
  explanation:
    'The client has reused a key by mistake. Charging would move money twice, and repeating the first answer would confirm a payment that was never made.',
  source: 'IETF draft Idempotency-Key, section 2.7',
  reached: repeated((run, first) => !sameBody(first, run) && isBefore(first, run) && isSettled(first)),
  check: ofAnyRun((run, history) => {
    const answer = answerOf(run);
    for (const first of run.mates) {
      if (sameBody(first, run) || expiredEarly(first, run) || tookAnothersClaim(first, history)) continue;
      const other = `${name(run)}, with the same key but ${differenceText(run, first)},`;
      const charged = movesOf(run, history)[0]?.request === first.index;
      if (isBefore(first, run) && isSettled(first)) {
        const [call] = run.creates;
        if (call && (call.claimed || !run.storeFailed))
          return headed(
            'A different body under a used key went to the processor',
            because(
              finding`${Name(first)} got ${answerOf(first)!.status} ${ended(first)}, and ${other} called create ${made(call)}.`,
              wayPast(first, call, history),
            ),
          );
        if (answer && answer.status !== 422 && !run.storeFailed && wasOverFor(first, run))
          return because(
            finding`${Name(first)} got ${answerOf(first)!.status} ${ended(first)}, and ${other} got ${answer.status} ${ended(run)}; expected 422.`,
            gaveUpOnRead(run) ?? whyHashesMatch(run, first, history) ?? lastCallOf(run, history),
          );
      } else if (run.creates.some(({ rival }) => rival?.request === first.index)) {
        return headed(
          'A different body under a used key went to the processor',
          finding`${Name(first)} arrived ${arrived(first)} and was still in flight when ${other} called create ${made(run.creates.find(({ rival }) => rival?.request === first.index)!)}.`,
        );
      } else if (
        metBeforeAnswer(first, run) &&
        run.creates.length === 0 &&
        charged &&
        untroubled(first) &&
        untroubled(run) &&
        answer
      ) {
        if (answer.status !== 422 && answer.status !== 409 && !(answer.status === 503 && sawRecordVanish(run)))
          return because(
            finding`${Name(first)} arrived ${arrived(first)}, and ${other} overlapped with it and got ${answer.status} ${ended(run)}; expected 422 or 409.`,
            gaveUpOnRead(run) ?? whyHashesMatch(run, first, history) ?? changedHands(run, first),
          );
      }
    }
    return null;
  }),
});

/** Explains why a request that came first repeated the answer to a later body. */
function changedHands(run: Run, other: Run): Finding | null {
  const claim = other.calls.find(hasClaimed);
  if (!claim || run.index > other.index || !run.calls.some((call) => settledBy(call, other.startedIn))) return null;
  if (!isCharged(answerOf(run)!)) return null;
  return finding`${Name(other)} claimed the key ${when(claim.effectIn!, claim.effectAt!)}, after ${name(run)} had first looked at it. Compare the hash on every read.`;
}

/** A rule for takeovers reports this, so its consequences are not reported here. */
const tookAnothersClaim = (run: Run, { runs }: History): boolean =>
  runs.some((owner) => owner.lostBy?.request === run.index && !sameBody(owner, run));

/**
 * If this request got 422 although all requests under its key have the same body, returns one that had claimed the key.
 * All such claimants must satisfy `of`.
 */
function takenForAnother(run: Run, of: (mate: Run) => boolean): Run | undefined {
  if (answerOf(run)?.status !== 422 || chargeState(run) === 'refused') return undefined;
  const { mates } = run;
  // The record held the fingerprint of one of these.
  const owners = mates.filter(({ calls }) => calls.some(hasClaimed));
  return mates.every((mate) => sameBody(mate, run)) && owners.every(of) ? owners[0] : undefined;
}

export const sameBodyIsTheSameRequest = defineRule<History>({
  id: 'same-body-is-the-same-request',
  title: 'The same body is the same request',
  headline: 'An identical request got 422',
  explanation:
    'If the hash includes the time or a random value, every retry looks like a different payment and never gets its answer.',
  source: 'the task: “The same key and body are the same request”',
  reached: sameBodyAgain({ reordered: false, proxied: false }),
  check: ofAnyRun((run, history) => {
    const { reordered, proxied } = run.plan;
    const other = takenForAnother(run, ({ plan }) => plan.reordered === reordered && plan.proxied === proxied);
    if (!other) return null;
    const unread = run.calls.find((call) => call.verb === 'read' && !settledBy(call, run.endedIn));
    if (unread)
      return finding`${Name(run)}, with the same headers and body as ${name(other)}, got 422 ${ended(run)}, before its call to ${unread.name} ${made(unread)} had resolved. Await the record first.`;
    const found = finding`${Name(other)} arrived ${arrived(other)}, and ${name(run)} came with identical headers and body. It got 422 ${ended(run)} as if its body were different.`;
    return because(found, whyHashesDiffer(run, history));
  }),
});

export const headersDoNotMatter = defineRule<History>({
  id: 'headers-do-not-matter',
  title: 'Other headers do not matter',
  headline: 'The same body with other headers got 422',
  explanation:
    'Proxies and tracing add headers that differ from one attempt to the next. A hash that includes them refuses honest retries.',
  source: 'IETF draft Idempotency-Key, section 2.4',
  reached: sameBodyAgain({ reordered: false, proxied: true }),
  check: ofAnyRun((run, history) => {
    const { reordered, proxied } = run.plan;
    const other = takenForAnother(run, ({ plan }) => plan.reordered === reordered && plan.proxied !== proxied);
    if (!other) return null;
    const found = finding`${Name(other)} arrived ${arrived(other)}, and ${name(run)} came with the same key and body but different headers, such as traceparent. It got 422 ${ended(run)} as if its body were different.`;
    return because(found, whyHashesDiffer(run, history));
  }),
});

export const memberOrderDoesNotMatter = defineRule<History>({
  id: 'member-order-does-not-matter',
  title: 'The order of a body’s fields does not matter',
  headline: 'The same body in another order got 422',
  explanation:
    'A client may write the same JSON in another order when it retries. A hash that depends on the order refuses that retry.',
  source: 'RFC 8785',
  reached: sameBodyAgain({ reordered: true, proxied: false }),
  check: ofAnyRun((run, history) => {
    const { reordered, proxied } = run.plan;
    const other = takenForAnother(run, ({ plan }) => plan.reordered !== reordered && plan.proxied === proxied);
    if (!other) return null;
    const found = finding`${Name(other)} arrived ${arrived(other)}, and ${name(run)} came with the same body fields in a different order. It got 422 ${ended(run)} as if it were a different request.`;
    return because(found, whyHashesDiffer(run, history));
  }),
});
