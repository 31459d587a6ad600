/** Rules for a claim's end: a request that answers must not leave the key blocked for the client's retry. */
import { finding } from '#grader/check/finding.ts';
import { defineRule } from '#grader/kit/scenario/rule.ts';
import type { History } from '../../world/history.ts';
import { differenceText, done, ended, Name, name, when } from '../../world/phrases.ts';
import { sameResponse } from '../../world/responses.ts';
import type { Call } from '../../world/runs.ts';
import { answerOf, isBefore, isCharged, leftBehind, ofAnyRun, reusedKey, sameBody, untroubled } from './facts.ts';
import { repeated, retried } from './situations.ts';

export const oneFailureDoesNotLock = defineRule<History>({
  id: 'one-failure-does-not-lock',
  title: 'One failed call does not lock the key',
  headline: 'One failed call locked the key',
  explanation:
    'A claim whose answer was lost may still have been written. Unless its handler uses or removes it, the customer is turned away although nobody is working on the payment.',
  source: 'the task: “One failed call must not lock the key”',
  reached: retried(({ calls }) => calls.some(({ faulted, wrote }) => faulted && wrote)),
  check: ofAnyRun((run, history) => {
    const answer = answerOf(run);
    if (!answer || !untroubled(run)) return null;
    const { mates } = run;
    if (!mates.every((mate) => answerOf(mate) && isBefore(mate, run) && run.arrivedAt - mate.endedAt >= 9_999))
      return null;
    const [failed, another] = mates.flatMap(({ calls }) => calls.filter(({ faulted }) => faulted));
    if (!failed || another) return null;
    const first = history.runs[failed.request]!;
    if (!sameBody(first, run) || first.creates.some(({ id }) => id < failed.id)) return null;
    // A handler may wait for the claim, and then turn the retry away with another status.
    const isKeptOut = failed.claims && run.found === failed.after && run.creates.length === 0 && answer.status >= 500;
    if (answer.status !== 409 && !(isKeptOut && first.creates.length === 0)) return null;
    const tookEffect = failed.claims ? ', although it had taken effect' : '';
    return finding`${Name(first)}’s ${failed.name} failed ${done(failed)}${tookEffect}, and the request got ${answerOf(first)!.status} ${ended(first)}. Nothing else failed, but its retry, ${name(run)}, got ${answer.status} ${when(run.endedIn, run.endedAt, failed)}. Before you answer, use or release a claim that may be yours.`;
  }),
});

export const firstBodyNotLockedOut = defineRule<History>({
  id: 'first-body-not-locked-out',
  title: 'A refused body does not take the key from the first',
  headline: 'A refused body locked out the customer who had paid',
  explanation:
    '`KEY_REUSED` means that an earlier request was charged under this key. If you keep the key for the refused body, the client who paid never finds out.',
  source: 'the task: “Don’t lock out the first body”',
  // A handler that never releases its key refuses the other body by itself, and so keeps this rule too.
  reached: repeated((run, first) => !sameBody(first, run) && first.chargeFailed && first.calls.some(hasMoved)),
  check: ofAnyRun((run, history) => {
    const answer = answerOf(run);
    if (!answer || isCharged(answer) || !untroubled(run) || run.creates.length > 0) return null;
    const { mates } = run;
    const writes = mates.flatMap(({ calls }) => calls.filter(({ wrote }) => wrote));
    const kept = writes.sort((a, b) => a.effectIn! - b.effectIn!).at(-1);
    const holder = kept && history.runs[kept.request];
    const refused = holder && !sameBody(holder, run) ? reusedKey(holder) : undefined;
    if (!holder || !refused || leftBehind(holder) || mates.some((mate) => !isBefore(mate, run))) return null;
    if (!run.found || history.loss?.undone.includes(kept)) return null;
    const first = mates.find((mate) => sameBody(mate, run) && mate.calls.some(hasMoved));
    const told = first && answerOf(first);
    if (!first || (told && sameResponse(told, answer))) return null;
    return finding`${Name(first)} moved money ${done(first.calls.find(hasMoved)!)}. ${Name(holder)}, with ${differenceText(holder, first)}, was refused with KEY_REUSED ${done(refused)}, but kept the key. So ${name(run)}, the retry of the payment that was made, got ${answer.status} ${when(run.endedIn, run.endedAt, kept.id > refused.id ? kept : run)}. Release the key after KEY_REUSED.`;
  }),
});

const hasMoved = ({ moved }: Call): boolean => moved !== null;
