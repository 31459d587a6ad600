/** The revisions of an attempt's draft, for those who may see the attempt. */
import { languageSchema, type Language } from '#contract/language/languages.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { visibilityOfAttempt } from '#domain/work/access/visibility.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { draftDetail, type DraftDetail } from '../attempt/detail.ts';

export type DraftRow = {
  revision: number;
  tab: string;
  language: Language | null;
  savedAt: Date;
  /** The source's size in UTF-8. */ bytes: number;
};

/** Every kept revision of an attempt's draft, oldest first. Empty if this actor may not see the attempt now. */
export async function listDrafts(actor: Actor, attempt: string): Promise<DraftRow[]> {
  if ((await visibilityOfAttempt(asViewer(actor), attempt)).kind !== 'shown') return [];
  const rows = await database().$queryRaw<(Omit<DraftRow, 'language'> & { language: string | null })[]>`
    select revision, tab, language, "savedAt", octet_length(source) as bytes
    from "Draft" where "attemptId" = ${attempt}::uuid order by revision`;
  return rows.map((row) => ({ ...row, language: languageSchema.nullable().parse(row.language) }));
}

/** One revision; null if it does not exist or this actor may not see it now. */
export async function selectOptionalDraft(
  actor: Actor,
  attempt: string,
  revision: number,
): Promise<DraftDetail | null> {
  if (!Number.isSafeInteger(revision) || revision < 1 || revision > 2 ** 31 - 1) return null;
  const visibility = await visibilityOfAttempt(asViewer(actor), attempt);
  if (visibility.kind !== 'shown') return null;
  const row = await database().draft.findUnique({ where: { attemptId_revision: { attemptId: attempt, revision } } });
  return row && draftDetail(isProse(visibility.work.kata) ? { ...row, language: null } : row);
}

/** Earlier versions saved analyses with a language, but an analysis has none. */
export const isProse = (kata: string): boolean => publicKatas.find(kata)?.languages.length === 0;
