/** Rules for a claim's end: a request that answers must not leave the key blocked for the client's retry. */
import { finding, type Finding } from '../../../../../grader/check/finding.ts';
import { invariant } from '../../../../../grader/kit/invariant.ts';
import {
  answerOf,
  creates,
  hasClaimed,
  isBefore,
  isCharged,
  lastWriteBefore,
  leftBehind,
  matesOf,
  ofAnyRun,
  reusedKey,
  sameBody,
  untroubled,
} from '../facts.ts';
import { type Call, type History, resolvedFalse, type Run } from '../history.ts';
import { answered, repeated } from '../situations.ts';
import { type Entry, sameResponse } from '../store.ts';
import { clock, differenceText, done, ended, Name, name, when } from '../words.ts';

export const noClaimLeftBehind = invariant<History>({
  id: 'no-claim-left-behind',
  title: 'A request that answers leaves no claim behind',
  explanation: 'A claim that no handler is working on turns the client’s retries away, so the customer cannot pay.',
  source: 'the prompt: “Leave no claim behind”',
  reached: answered(({ calls }) => calls.some(hasClaimed)),
  check: ofAnyRun((run, history) => {
    if (!answerOf(run) || run.storeFailed || run.calls.some(({ settlesClaim }) => settlesClaim)) return null;
    return claimedTooLate(run, history) ?? tookOverForNothing(run, history) ?? lastWriteRefused(run, history);
  }),
});

/** The record under the call's key, just after the call took effect. */
function recordAfter({ effectIn, storeKey }: Call, { happenings }: History): Entry | undefined {
  const effect = effectIn === null ? undefined : happenings[effectIn];
  return effect?.kind === 'effect' ? effect.entries.find(({ key }) => key === storeKey) : undefined;
}

const writesResponse = ({ deed }: Call): boolean =>
  'changes' in deed && Boolean((JSON.parse(deed.changes) as { response?: unknown }).response);

/** The handler gave up on its insert, which then won the key. */
function claimedTooLate(run: Run, history: History): Finding | null {
  const insert = run.calls.find((call) => call.name === 'insert');
  if (!insert?.wrote || insert.effectIn! < run.endedIn || creates(run).length > 0) return null;
  if (recordAfter(insert, history)?.status !== 'in_progress') return null;
  return finding`${Name(run)} got ${answerOf(run)!.status} ${ended(run)}, while its insert was still pending. That insert claimed the key ${done(insert)}, and no handler went on to charge or release it. Await the insert, however long it takes.`;
}

/** The handler took over another request's claim, and then did nothing with it. */
function tookOverForNothing(run: Run, { runs }: History): Finding | null {
  const last = run.calls.at(-1);
  if (last?.name !== 'update' || creates(run).length > 0 || last.effectIn! > run.endedIn) return null;
  if (!runs.some(({ lostBy }) => lostBy === last) || writesResponse(last)) return null;
  return finding`${Name(run)} took over the claim ${done(last)}, but got ${answerOf(run)!.status} ${when(run.endedIn, run.endedAt, last)} without charging or releasing the key.`;
}

/** The update that should have stored the answer expected another `createdAt` than the handler's own claim had. */
function lastWriteRefused(run: Run, history: History): Finding | null {
  const [charge] = creates(run);
  const update = run.calls.findLast((call) => call.name === 'update');
  if (!charge || !update || update.id < charge.id || !('changes' in update.deed)) return null;
  if (update.outcome?.kind !== 'answered' || update.outcome.value !== resolvedFalse) return null;
  const { expected } = update.deed;
  const [claim, record] = [lastWriteBefore(update, history), recordAfter(update, history)];
  if (claim?.request !== run.index || record?.status !== 'in_progress' || expected === null) return null;
  if (!writesResponse(update) || run.calls.at(-1) !== update) return null;
  const gap = `${clock(Math.abs(record.createdAt - expected))} ${expected < record.createdAt ? 'earlier' : 'later'}`;
  return finding`${Name(run)} wrote its claim ${done(claim)}. The update that should have stored its ${answerOf(run)!.status} resolved to false ${done(update)}: it expected a createdAt ${gap} than the claim’s. So the key stayed claimed. Expect the createdAt that you last wrote.`;
}

export const firstBodyNotLockedOut = invariant<History>({
  id: 'first-body-not-locked-out',
  title: 'A refused body does not take the key from the first',
  explanation:
    '`KEY_REUSED` means that an earlier request was charged under this key. If you keep the key for the refused body, the client who paid never finds out.',
  source: 'the prompt: “Don’t lock out the first body”',
  // A handler that never releases its key refuses the other body by itself, and so keeps this rule too.
  reached: repeated((run, first) => !sameBody(first, run) && first.chargeFailed && first.calls.some(hasMoved)),
  check: ofAnyRun((run, history) => {
    const answer = answerOf(run);
    if (!answer || isCharged(answer) || !untroubled(run) || creates(run).length > 0) return null;
    const mates = matesOf(run, history);
    const writes = mates.flatMap(({ calls }) => calls.filter(({ wrote }) => wrote));
    const kept = writes.sort((a, b) => a.effectIn! - b.effectIn!).at(-1);
    const holder = kept && history.runs[kept.request];
    const refused = holder && !sameBody(holder, run) ? reusedKey(holder) : undefined;
    if (!holder || !refused || leftBehind(holder) || mates.some((mate) => !isBefore(mate, run))) return null;
    const first = mates.find((mate) => sameBody(mate, run) && mate.calls.some(hasMoved));
    const told = first && answerOf(first);
    if (!first || (told && sameResponse(told, answer))) return null;
    return finding`${Name(first)} moved money ${done(first.calls.find(hasMoved)!)}. ${Name(holder)}, with ${differenceText(holder, first)}, was refused with KEY_REUSED ${done(refused)}, but kept the key. So ${name(run)}, the retry of the payment that was made, got ${answer.status} ${when(run.endedIn, run.endedAt, kept.id > refused.id ? kept : run)}. Release the key after KEY_REUSED.`;
  }),
});

const hasMoved = ({ moved }: Call): boolean => moved !== null;
