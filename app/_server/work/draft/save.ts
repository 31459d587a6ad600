/**
 * Saves a draft of any kind. Each revision has one winner, no save silently overwrites another, and a repeated save
 * counts once. quick-save.ts takes the usual case first.
 */
import { arrivedInTime } from '#contract/attempt/attempt.ts';
import { draftLimitBytes, draftTooLarge, type StandaloneText } from '#contract/attempt/draft.ts';
import { decodeDraft, sizeOf, type NewDraft, type StoredDraft } from '#domain/attempt/stored-draft.ts';
import { now } from '#domain/clock.ts';
import { visibilityOfAttempt } from '#domain/work/access/visibility.ts';
import { attemptLock } from '#domain/work/attempt/open.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { waitingFor } from '#server/lock-waiters.ts';
import { asViewer } from '#server/readers.ts';
import { inWords } from '#server/requests/limit/in-words.ts';
import { limits } from '#server/requests/limit/limits.ts';
import { admitDraft } from '#server/requests/limit/quota.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { closedByExam } from '#server/requests/session/caller.ts';
import { attemptTable, type AttemptTarget } from './attempt-table.ts';
import { tellOfDraft } from './revisions.ts';
import { standaloneTable } from './standalone-table.ts';
import {
  holdsSame,
  largestPart,
  newDraftOf,
  refused,
  saved,
  type DraftTable,
  type RefusedSave,
  type SaveOutcome,
} from './table.ts';

export type DraftTarget = AttemptTarget | { standalone: StandaloneText };

const tableOf = (target: DraftTarget): DraftTable =>
  'standalone' in target ? standaloneTable(target.standalone) : attemptTable(target);

/**
 * Parses `given` and saves it as the next revision of the actor's draft, or says why not. Throws only if the database
 * does, and then nothing was saved. A deadline judges the save by `savedAt`, its arrival.
 */
export async function saveDraft(
  actor: Actor,
  target: DraftTarget,
  given: unknown,
  savedAt: Date = now(),
): Promise<SaveOutcome> {
  if (actor.seat && !('attempt' in target && target.attempt === actor.seat.attempt))
    return refused('locked', closedByExam.message);
  const table = tableOf(target);
  const parsed = table.schema.safeParse(given);
  if (!parsed.success) return refused('malformed', 'Invalid draft.');
  const { base } = parsed.data;
  const next = newDraftOf(parsed.data, savedAt);
  const refusal = await refusalOf(actor, next);
  if (refusal !== null) return refusal;

  const lock = await table.prepare(actor);
  let written: { attempt: string | null; highest: StoredDraft } | undefined;
  const save = async (transaction: Prisma.TransactionClient): Promise<SaveOutcome> => {
    const draft = await lock(transaction, savedAt);
    if (draft.kind !== 'locked') return draft;
    const { attempt, last, slow } = draft;
    // The same text means that the editor repeated a save whose answer was lost, or that two editors agree.
    const answerWith = (highest: StoredDraft): SaveOutcome =>
      holdsSame(highest, next) ? saved(draft, highest) : { kind: 'diverged', attempt, theirs: decodeDraft(highest) };
    // If nothing is stored, any base will do, such as one that a restored backup forgot: there is nothing to lose.
    const isBehind = last !== null && (last.revision !== base || holdsSame(last, next));
    if (isBehind && !(await slow?.isLastInTime(next, base))) return answerWith(last);
    const isLast = isLastMoment(draft.deadlineAt, savedAt);
    const admission = await admitDraft(transaction, { accountId: actor.id, bytes: sizeOf(next), savedAt, isLast });
    if (admission.kind === 'refused') return refused('over-quota', admission.message);
    if (isBehind && slow) {
      written = { attempt, highest: await slow.fitIn(next) };
      return answerWith(written.highest);
    }
    const row = { ...next, revision: (last?.revision ?? 0) + 1 };
    await draft.write(row, admission.newestAlone);
    written = { attempt, highest: row };
    return saved(draft, row);
  };
  const wanted = attemptLock(actor.id, 'attempt' in target ? target.attempt : undefined);
  const outcome = await waitingFor(wanted, () => database().$transaction(save));
  // No stream follows a standalone draft.
  if (written?.attempt) tellOfDraft(written.attempt, written.highest);
  return unlessHidden(actor, outcome);
}

/** An open attempt takes saves while an exam hides it, but a conflict's answer would show its text. */
async function unlessHidden(actor: Actor, outcome: SaveOutcome): Promise<SaveOutcome> {
  if (outcome.kind !== 'diverged' || outcome.attempt === null) return outcome;
  return (await visibilityOfAttempt(asViewer(actor), outcome.attempt)).kind === 'hidden'
    ? refused('hidden', 'Your work was changed elsewhere, and is hidden for now. Your text is kept in this browser.')
    : outcome;
}

/** Enforces the size limits and the rate limit; null if the save is within them. */
async function refusalOf(actor: Actor, next: NewDraft): Promise<RefusedSave | null> {
  if (largestPart(next) > draftLimitBytes) return refused('too-large', draftTooLarge);
  const taken = await limits.drafts.take(actor.id);
  return taken.kind === 'exceeded'
    ? refused('too-often', `Too many saves. Saving resumes in ${inWords(taken.retryInMs)}.`)
    : null;
}

/** From shortly before the deadline to the end of its grace. Editors save then even if the learner is still typing. */
const isLastMoment = (deadlineAt: Date | null, savedAt: Date): boolean =>
  deadlineAt !== null && savedAt.getTime() >= deadlineAt.getTime() - 5000 && arrivedInTime(deadlineAt, savedAt);
