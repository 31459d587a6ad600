/** The interface between saving a draft and storing it. A table locks, reads and writes; save.ts decides. */
import type { z } from 'zod';
import type { DraftAnswer, draftSaveSchema } from '#contract/attempt/draft.ts';
import { encodeText } from '#contract/text/codec.ts';
import type { NewDraft, StoredDraft } from '#domain/attempt/stored-draft.ts';
import { encodeProse, sameBytes } from '#domain/attempt/stored-prose.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import type { Actor } from '#server/requests/session/actor.ts';

/** The place where one draft lives: an attempt, or a standalone text. */
export interface DraftTable {
  /** Parses the body of a save. */
  schema: z.ZodType<z.output<typeof draftSaveSchema>>;
  /**
   * Runs before the save's transaction, and makes any query that needs its own connection. Saves that wait for a lock
   * hold one connection each, so asking for a second one inside the transaction could drain the pool.
   */
  prepare(actor: Actor): Promise<Lock>;
}

/** Makes other saves of the draft wait until `transaction` ends, or says why the draft accepts no save at `savedAt`. */
export type Lock = (transaction: Prisma.TransactionClient, savedAt: Date) => Promise<LockedDraft | Ended | RefusedSave>;

/** A draft as read under its lock. Valid until the transaction ends. */
export interface LockedDraft {
  kind: 'locked';
  /** Null for a standalone draft. */
  attempt: string | null;
  /** Null if there is no clock. */
  deadlineAt: Date | null;
  /** The highest revision; null before the first. */
  last: StoredDraft | null;
  /** Stores the next revision. With `newestAlone` the account is over its quota, so the history must not grow. */
  write(next: NewDraft & { revision: number }, newestAlone: boolean): Promise<void>;
  /** For a save whose base is no longer `last`, but which a deadline must still count. See slow-save.ts. */
  slow?: {
    isLastInTime(next: NewDraft, base: number): Promise<boolean>;
    /** Resolves to the highest revision. */
    fitIn(next: NewDraft): Promise<StoredDraft>;
  };
}

type Reason = 'malformed' | 'unknown' | 'not-open' | 'locked' | 'hidden' | 'too-large' | 'too-often' | 'over-quota';
export type RefusedSave = { kind: 'refused'; because: Reason; message: string };
export type Ended = Extract<DraftAnswer, { kind: 'ended' }>;
/** The deadline sets the pace of the next save, and is not sent. */
export type Saved = Extract<DraftAnswer, { kind: 'saved' }> & Pick<LockedDraft, 'deadlineAt'>;
export type SaveOutcome = Saved | Extract<DraftAnswer, { kind: 'diverged' }> | Ended | RefusedSave;

export const saved = (
  { attempt, deadlineAt }: Pick<LockedDraft, 'attempt' | 'deadlineAt'>,
  { revision, savedAt }: StoredDraft,
): Saved => ({ kind: 'saved', attempt, revision, savedAt: savedAt.getTime(), deadlineAt });

/** `because` picks the HTTP status; the learner reads `message`. */
export const refused = (because: Reason, message: string): RefusedSave => ({ kind: 'refused', because, message });

/** A save as the database would hold it. */
export function newDraftOf(save: z.output<typeof draftSaveSchema>, savedAt: Date): NewDraft {
  const { tab, language, source, prose, unsavedMs } = save;
  // PostgreSQL returns a uuid in lower case.
  return {
    tab: tab.toLowerCase(),
    language,
    source: encodeText(source),
    prose: prose ? encodeProse(prose) : null,
    savedAt,
    unsavedMs,
  };
}

/** The limit applies to source and prose separately. */
export const largestPart = ({ source, prose }: NewDraft): number => Math.max(source.byteLength, prose?.byteLength ?? 0);

export const holdsSame = (last: StoredDraft, next: NewDraft): boolean =>
  last.language === next.language && sameBytes(last.source, next.source) && sameBytes(last.prose, next.prose);
