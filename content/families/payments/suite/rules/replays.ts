/** Rules for duplicates and retries: they get the first response again. */
import { finding, type Finding } from '#grader/check/finding.ts';
import { defineRule } from '#grader/kit/scenario/rule.ts';
import type { History } from '../../world/history.ts';
import { answerText, arrived, because, done, ended, headed, made, Name, name } from '../../world/phrases.ts';
import { sameResponse } from '../../world/responses.ts';
import type { Run } from '../../world/runs.ts';
import {
  answerOf,
  isBefore,
  isCharged,
  isDecline,
  isSettled,
  metBeforeAnswer,
  movesOf,
  ofAnyRun,
  overlap,
  sameBody,
  untroubled,
  wasDeclined,
  writerOf,
} from './facts.ts';
import { lastCallOf } from './last-call.ts';
import { slippedIn } from './last-writes.ts';
import { expiredEarly, toRepeat } from './retention.ts';
import { duplicateInFlight, retried, wasCharged } from './situations.ts';
import { gaveUpOnRead } from './slow-reads.ts';
import { wayPast } from './way-in.ts';

export const inFlightDuplicate = defineRule<History>({
  id: 'in-flight-duplicate-refused-or-waits',
  title: 'A duplicate in flight gets 409 or the first response',
  headline: 'A duplicate got neither 409 nor the first response',
  explanation: 'The first request may yet succeed, so any other answer could mislead the client about its payment.',
  source: 'the task: “A duplicate in flight gets 409, or waits”',
  reached: duplicateInFlight,
  check: ofAnyRun((run, history) => {
    const answer = answerOf(run);
    const { mates } = run;
    const first = mates.find((mate) => metBeforeAnswer(mate, run) && sameBody(mate, run));
    // If a request came by the key fairly, it is no duplicate: other rules judge it by the processor's answer.
    if (first && run.creates.length > 0) return slippedIn(first, run);
    if (!answer || !first || answer.status === 409 || answer.status === 400) return null;
    if (![run, ...mates].every((one) => untroubled(one) && sameBody(one, run))) return null;
    if (answer.status === 402 && [run, ...mates].some(wasDeclined)) return null;
    if (!isCharged(answer) && !mates.some((mate) => mate.creates.length > 0 && wasRepeated(run, mate)))
      return because(
        finding`${Name(first)} arrived ${arrived(first)}, and ${name(run)}, its duplicate, overlapped with it and got ${answer.status} ${ended(run)}; expected 409 or the first request’s response.`,
        gaveUpOnRead(run) ?? lastCallOf(run, history),
      );
    if (!isCharged(answer)) return null;
    const winner = history.runs[movesOf(run, history)[0]?.request ?? run.index]!;
    const told = answerOf(winner);
    if (winner === run || !told || !isCharged(told) || sameResponse(told, answer)) return null;
    return finding`${Name(winner)} got ${answerText(winner)} ${ended(winner)}, but its duplicate, ${name(run)}, got ${answerText(run)} ${ended(run)}. The responses must match.`;
  }),
});

const wasRepeated = (run: Run, first: Run): boolean => {
  const answer = answerOf(run);
  const told = answerOf(first);
  return !answer || !told || sameResponse(answer, told);
};

/** A retry got another response than the first request. Blames a read or a write if that explains it. */
function unlike(first: Run, run: Run, history: History): Finding {
  const found = finding`${Name(first)} got ${answerText(first)} ${ended(first)}, but its retry, ${name(run)}, got ${answerText(run)} ${ended(run)}. The responses must match.`;
  const impatient = gaveUpOnRead(run);
  if (impatient) return because(found, impatient);
  // A handler that could not store its response is not to blame for that.
  if (first.storeFailed && run.creates.length > 0)
    return because(found, finding`${Name(run)} had to build it again, so use only the request and its charge.`);
  const write = first.calls.findLast(({ wrote }) => wrote);
  const record = run.found?.record;
  if (write && !write.after && (record || !run.found))
    return because(found, finding`${Name(first)} had deleted its record ${done(write)}.`);
  if (write?.leaves === 'claim' && write.after === run.found) {
    const refused = first.storeCalls.findLast((call) => call.refused && call.id > write.id);
    const why = refused && finding`Its last write ${history.store.phrases.wasRefused} ${done(refused)}.`;
    return because(
      found,
      because(finding`${Name(first)} had claimed the key ${done(write)}, but stored no response.`, why ?? null),
    );
  }
  if (write && record?.response && record.status !== 'completed')
    return because(
      found,
      finding`${Name(first)} had stored a response ${done(write)}, but left the record 'in_progress'.`,
    );
  const stored = record?.response ?? null;
  if (!write?.settlesClaim || !write.after?.record || (stored && sameResponse(stored, answerOf(first)!))) return found;
  const what = stored ? 'a different response from the one it gave' : 'no response';
  return because(found, finding`${Name(first)} had stored ${what} ${done(write)}.`);
}

export const replayRepeatsTheAnswer = defineRule<History>({
  id: 'replay-repeats-the-answer',
  title: 'A retry gets the same response',
  headline: 'A retry got a different response',
  explanation: 'The first response may have been lost. The retry is then the client’s only way to learn what happened.',
  source: 'Stripe API, Idempotent requests; IETF draft, section 2.6',
  reached: retried((first) => isSettled(first) && wasCharged(first)),
  check: ofAnyRun((run, history) => {
    const first = toRepeat(run);
    if (first && answerOf(first)!.status !== 402 && !expiredEarly(first, run) && !wasRepeated(run, first))
      return unlike(first, run, history);
    const answer = answerOf(run);
    const { mates } = run;
    // A response counts even if the handler could not store it.
    const unsaved = mates.find((mate) => isBefore(mate, run) && sameBody(mate, run) && wasCharged(mate));
    if (unsaved && wasCharged(run) && !expiredEarly(unsaved, run) && !wasRepeated(run, unsaved))
      return unlike(unsaved, run, history);
    // A killed handler never responded, but the response that it stored still counts.
    const found = run.found?.record;
    const writer = mates.find((mate) => isBefore(mate, run) && mate.end.kind === 'killed');
    const stored = found?.status === 'completed' ? found.response : null;
    if (!writer || !answer || !stored || !isCharged(stored) || sameResponse(stored, answer)) return null;
    if (!untroubled(run) || mates.some((mate) => overlap(mate, run) || !sameBody(mate, run))) return null;
    // A record that was written before any charge, such as an audit row, holds no response to this payment.
    const save = writerOf(run.found, history)!;
    if (!mates.some(({ creates }) => creates.some(({ id }) => id < save.id))) return null;
    return finding`${Name(writer)} was killed ${ended(writer)} after storing a ${stored.status} response, but its retry, ${name(run)}, got ${answerText(run)} ${ended(run)} instead of the stored response.`;
  }),
});

export const declinedIsFinal = defineRule<History>({
  id: 'declined-is-final',
  title: 'A decline gets 402, and so does its retry',
  headline: 'The retry of a decline got a different response',
  explanation: 'A client that was told “declined” may have paid another way. A retry must not change the outcome.',
  source: 'the task: “A decline is final”',
  reached: retried(wasDeclined),
  check: ofAnyRun((run, history): Finding | null => {
    const answer = answerOf(run);
    const declined = run.creates.find(isDecline);
    if (answer && declined && !run.storeFailed && answer.status !== 402)
      return headed(
        'A declined card did not get 402',
        finding`${Name(run)} called create ${made(declined)} and the card was declined, but the request got ${answer.status} ${ended(run)}; expected 402.`,
      );
    const { mates } = run;
    const first = mates.find(
      (mate) => isBefore(mate, run) && isSettled(mate) && answerOf(mate)!.status === 402 && sameBody(mate, run),
    );
    const [again] = run.creates;
    if (first && again && !expiredEarly(first, run))
      return headed(
        'A declined payment was tried again',
        because(
          finding`${Name(first)} got 402 ${ended(first)}, but its retry, ${name(run)}, called create again ${made(again)}.`,
          wayPast(first, again, history),
        ),
      );
    // Like a success, a decline counts even if the handler could not store it.
    const isDeclined = (one: Run): boolean => answerOf(one)?.status === 402 && sameBody(one, run);
    const unsaved = isDeclined(run) ? mates.find((mate) => isBefore(mate, run) && isDeclined(mate)) : undefined;
    const earlier = toRepeat(run) ?? unsaved;
    if (!earlier || answerOf(earlier)!.status !== 402 || wasRepeated(run, earlier)) return null;
    if (expiredEarly(earlier, run)) return null;
    return unlike(earlier, run, history);
  }),
});
