/** Caches the end of each attempt's history, so that a save need not read it. */
import { sizeOf } from '#domain/attempt/stored-draft.ts';
import type { Attempt } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { keptPerMinute, type AttemptFacts, type Revision } from './revisions.ts';

/** Only a guess, which the save's statement checks. */
export interface Head {
  attempt: AttemptFacts;
  last: Revision;
  before: Revision | undefined;
  /** When the last `keptPerMinute` revisions were saved, newest first. */
  savedAts: Date[];
}

/** Two generations make a cheap cache of recent heads: when the young one is full, it replaces the old one. */
const generationBytes = 32 * 1024 * 1024;
const overheadBytes = 2048;
let young = new Map<string, Head>();
let old = new Map<string, Head>();
let youngBytes = 0;

const weightOf = (head: Head | undefined): number =>
  head === undefined ? 0 : overheadBytes + sizeOf(head.last) + (head.before ? sizeOf(head.before) : 0);

export function rememberHead(id: string, head: Head): void {
  youngBytes += weightOf(head) - weightOf(young.get(id));
  young.set(id, head);
  if (youngBytes > generationBytes) {
    old = young;
    young = new Map();
    youngBytes = 0;
  }
}

export function forgetHead(id: string): void {
  youngBytes -= weightOf(young.get(id));
  young.delete(id);
  old.delete(id);
}

/** The head at `revision`. It takes a statement if another process saved that. Null if the history ends elsewhere. */
export async function headAt(
  { id, accountId }: Pick<Attempt, 'id' | 'accountId'>,
  revision: number,
): Promise<Head | null> {
  const known = young.get(id) ?? old.get(id);
  if (known?.last.revision === revision) return known;
  const [row, before] = await database().$queryRaw<(AttemptFacts & Revision & Pick<Head, 'savedAts'>)[]>`
    select kata, contract, replace(mode::text, '-', '_') as mode, "startedAt", "deadlineAt",
      revision, tab, language, source, prose, "savedAt", "unsavedMs",
      array(select "savedAt" from "Draft" where "attemptId" = "Attempt".id
        order by revision desc limit ${keptPerMinute}) as "savedAts"
    from "Attempt" join "Draft" on "attemptId" = id
    where id = ${id}::uuid and "accountId" = ${accountId}::uuid order by revision desc limit 2`;
  if (row?.revision !== revision) return null;
  const { kata, contract, mode, startedAt, deadlineAt, savedAts, ...last } = row;
  return { attempt: { kata, contract, mode, startedAt, deadlineAt }, last, before, savedAts };
}

/** The head once `next` has replaced the last revision, or followed it. */
export function headAfter(head: Head | null, attempt: AttemptFacts, next: Revision, replaced: boolean): Head {
  const earlier = head?.savedAts.slice(replaced ? 1 : 0) ?? [];
  const savedAts = [next.savedAt, ...earlier].slice(0, keptPerMinute);
  return { attempt, last: next, before: replaced ? head?.before : head?.last, savedAts };
}
