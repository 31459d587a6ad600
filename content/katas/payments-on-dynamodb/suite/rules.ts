/** Rules for what DynamoDB adds: writes that arrive twice, stale reads, and deletion by time to live. */
import { answersFitWhatHappened } from '#content/families/payments/suite/rules/answers.ts';
import { otherBodyRefused } from '#content/families/payments/suite/rules/bodies.ts';
import { oneFailureDoesNotLock } from '#content/families/payments/suite/rules/claims.ts';
import {
  answerOf,
  hasClaimed,
  isHeard,
  isSettled,
  ofAnyRun,
  overlap,
  settledBy,
} from '#content/families/payments/suite/rules/facts.ts';
import { firstRequestIsCharged } from '#content/families/payments/suite/rules/keys.ts';
import {
  declinedIsFinal,
  inFlightDuplicate,
  replayRepeatsTheAnswer,
} from '#content/families/payments/suite/rules/replays.ts';
import { answered, retried } from '#content/families/payments/suite/rules/situations.ts';
import { placeOf } from '#content/families/payments/world/book-entries.ts';
import type { History } from '#content/families/payments/world/history.ts';
import { because, done, lifeText, Name, when } from '#content/families/payments/world/phrases.ts';
import type { Call } from '#content/families/payments/world/runs.ts';
import { toleranceMs } from '#content/families/payments/world/schedule.ts';
import { dayMs } from '#contract/time-units.ts';
import { finding } from '#grader/check/finding.ts';
import { defineRule } from '#grader/kit/scenario/rule.ts';
import { described } from '#grader/sim/described.ts';
import type { ItemEntry } from '../world/service.ts';

export const ownWriteRecognised = defineRule<History>({
  id: 'own-write-recognised',
  title: 'A handler recognises its own write',
  headline: 'A handler took its own write for a rival’s',
  explanation:
    'The SDK repeats a write whose answer was lost, and the repeat fails on the first attempt’s item. A handler that takes this for a rival turns away its own customer.',
  source: 'the task: “Don’t take your own write for another request’s”',
  reached: answered(({ calls }) => calls.some(({ repeats }) => repeats?.wrote)),
  check: ofAnyRun((run) => {
    if (answerOf(run)?.status !== 409) return null;
    const again = run.calls.find(({ repeats, refused }) => repeats?.wrote && refused);
    if (!again || run.mates.some((mate) => overlap(mate, run))) return null;
    // A request may also have met a claim that is really another's, in a second item.
    const isAnothers = ({ id, seen }: Call): boolean =>
      id > again.id && seen !== null && !run.calls.some(({ wrote, after }) => wrote && after === seen);
    if (run.calls.some(isAnothers) || (again.verb === 'remove' && run.creates.length === 0)) return null;
    return finding`${Name(run)}’s ${again.name} took effect ${done(again.repeats!)}, but the SDK heard nothing and sent it again. The repeat failed its condition ${done(again)}, and the request got 409 ${when(run.endedIn, run.endedAt, again)}, although no other request had the key.`;
  }),
});

/** A stale read is harmless in itself, so this rule names it as the cause if one of these breaks. */
const answerRules = [
  replayRepeatsTheAnswer,
  declinedIsFinal,
  otherBodyRefused,
  inFlightDuplicate,
  firstRequestIsCharged,
  answersFitWhatHappened,
  oneFailureDoesNotLock,
];

export const noAnswerFromStaleRead = defineRule<History>({
  id: 'no-answer-from-stale-read',
  title: 'No answer rests on a stale read',
  headline: 'A wrong answer followed a stale read',
  explanation:
    'By default, a read may miss what was just written. A quick retry then hears that its finished payment is still in flight.',
  source: 'the task: “Don’t answer from a stale read”',
  reached: (history) =>
    history.schedule.troubles.some(({ kind }) => kind === 'stale-reads') && retried(isSettled)(history),
  check: ofAnyRun((run, history) => {
    const read = run.calls.findLast((call) => placeOf(call) === 'store' && settledBy(call, run.endedIn));
    if (!read || read.seen === read.before || !isHeard(read)) return null;
    const wrong = answerRules.map((rule) => rule.check(history)).find((found) => found?.causes.includes(run.endedIn));
    if (!wrong) return null;
    const what = read.seen ? 'an old version of the item' : 'nothing, although the item was there';
    return because(
      { ...wrong, headline: undefined },
      finding`${Name(run)}’s getItem ${done(read)} was stale, and found ${what}. Ask for a consistent read, or use the item that comes with a failed condition.`,
    );
  }),
});

export const everyItemExpires = defineRule<History>({
  id: 'every-item-expires',
  title: 'Every item expires',
  headline: 'An item was written without a proper expiry',
  explanation:
    'DynamoDB deletes an item only by a number of seconds in `expiresAt`. Any other item stays, and is paid for, for ever.',
  source: 'the task: “Leave nothing behind”',
  reached: answered(({ calls }) => calls.some(hasClaimed)),
  check({ calls, runs }) {
    // The extra second allows for rounding up.
    const write = calls.find(({ livesMs }) => livesMs !== null && livesMs > dayMs + toleranceMs + 1_000);
    if (!write) return null;
    const { expiresAt } = (write.after as ItemEntry).item;
    const how = expiresAt === undefined ? 'without an expiresAt' : `with the expiresAt ${described(expiresAt)}`;
    const why = typeof expiresAt === 'number' ? `, that is, ${lifeText(write)}` : ', so it is never deleted';
    return finding`${Name(runs[write.request]!)}’s ${write.name} left an item ${done(write)} ${how}${why}. It must be a number of seconds since the epoch, 24 hours after the claim.`;
  },
});
