/**
 * The usual save, in one statement: new text in an attempt, on top of its newest revision. It refuses nothing. In any
 * other case it writes nothing, and save.ts decides under a lock.
 */
import { draftLimitBytes, draftSaveSchema } from '#contract/attempt/draft.ts';
import { database } from '#server/database.ts';
import { limits } from '#server/requests/limit/limits.ts';
import type { Session } from '#server/requests/session/session-token.ts';
import { forgetHead, headAfter, headAt, rememberHead, type Head } from './heads.ts';
import type { Merging } from './quick-statement.ts';
import { mergerOf, keptPerMinute, tellOfDraft, type Revision } from './revisions.ts';
import { holdsSame, largestPart, newDraftOf, saved, type Saved } from './table.ts';
import { writeTogether } from './write-together.ts';

/** Null if nothing was saved. `savedAt` is the time of the request's arrival. */
export async function quickSave(session: Session, id: string, given: unknown, savedAt: Date): Promise<Saved | null> {
  const { accountId } = session;
  const save = draftSaveSchema.safeParse(given).data;
  if (save === undefined) return null;
  const next = { ...newDraftOf(save, savedAt), revision: save.base + 1 };
  if (largestPart(next) > draftLimitBytes || (await limits.drafts.isUsedUp(accountId))) return null;
  const head = save.base === 0 ? null : await headAt({ id, accountId }, save.base);
  if (save.base > 0 && (head === null || holdsSame(head.last, next))) return null;

  const merging = await mergingOf(head, next);
  const row = await writeTogether({ session, attemptId: id, head, next, merging });
  if (row === null) {
    forgetHead(id);
    return null;
  }
  tellOfDraft(id, next);
  // Only now, or a cookie whose session has ended could use up its owner's saves.
  await limits.drafts.take(accountId);
  const { replaced, ...attempt } = row;
  rememberHead(id, headAfter(head, attempt, replaced ? { ...next, unsavedMs: merging.unsavedMs } : next, replaced));
  return saved({ attempt: id, deadlineAt: attempt.deadlineAt }, next);
}

async function mergingOf(head: Head | null, next: Revision & { unsavedMs: number }): Promise<Merging> {
  if (head === null) return { ifSubmitted: false, otherwise: false, unsavedMs: 0 };
  const { replacesIf, unsavedMs } = await mergerOf(database(), head.attempt, head.last, head.before, next);
  const fullSince = head.savedAts[keptPerMinute - 1] ?? null;
  return {
    ifSubmitted: replacesIf({ fullSince, lastSubmissionAt: head.last.savedAt }),
    otherwise: replacesIf({ fullSince, lastSubmissionAt: null }),
    unsavedMs,
  };
}
