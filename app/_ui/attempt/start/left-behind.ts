/**
 * Copies from ended attempts that never reached the server, because they were typed in one tab while the attempt ended
 * elsewhere. A copy is deleted only if the server has the same text, the user discards it, or it moves to another
 * attempt.
 */
import {
  dropCopy,
  keepCopy,
  readCopies,
  unsavedTexts,
  type DraftStorage,
  type LocalCopy,
} from '#ui/draft/local-copy.ts';
import { sourcesOf } from '#ui/draft/unsaved-languages.ts';

export interface LeftCopy {
  attempt: string;
  copy: LocalCopy;
}

export interface Shelf {
  storage: DraftStorage;
  /** The account's id. */
  account: string;
}

/** An attempt that no editor on this page has open. `takesWork`: an editor on another page may still save to it. */
export interface OverAttempt {
  id: string;
  takesWork: boolean;
}

/**
 * Every unsaved copy of these attempts that holds any text, newest first. `living` names the editors that are open
 * elsewhere; their copies are skipped as long as their attempt accepts saves.
 */
export function listLeft(
  { storage, account }: Shelf,
  attempts: readonly OverAttempt[],
  living: ReadonlySet<string>,
): LeftCopy[] {
  return attempts
    .flatMap(({ id, takesWork }) =>
      readCopies(storage, { account, attempt: id })
        .filter(({ tab }) => !takesWork || !living.has(tab))
        .map((copy) => ({ attempt: id, copy })),
    )
    .filter(({ copy }) => copy.unsaved && holdsText(copy))
    .sort((a, b) => b.copy.changedAt - a.copy.changedAt);
}

function holdsText(copy: LocalCopy): boolean {
  const { incident: _named, ...written } = copy.prose ?? {};
  const sources = unsavedTexts(copy).map(({ source }) => source);
  return [...sources, ...Object.values(written)].flat().some((text) => (text ?? '').trim() !== '');
}

/** Deletes a copy. Returns false, and deletes nothing, if the copy has been rewritten since it was read. */
export function dropLeft({ storage, account }: Shelf, { attempt, copy }: LeftCopy): boolean {
  const owner = { account, attempt };
  const now = readCopies(storage, owner).find(({ tab }) => tab === copy.tab);
  if (now !== undefined && JSON.stringify(now) !== JSON.stringify(copy)) return false;
  dropCopy(storage, owner, copy.tab);
  return true;
}

/**
 * Moves a copy to an attempt that has just begun, whose editor then shows and saves it as if recovering from a crash.
 * Writes the new copy before deleting the old one, and returns false if this browser refuses. `tab` must be a name that
 * no editor has.
 */
export function handOver(shelf: Shelf, left: LeftCopy, { attempt, tab, wallNow }: NewPlace): boolean {
  const { language, prose, beside } = left.copy;
  // Take only the unsaved texts. The server has newer versions of the other languages.
  const sources = unsavedTexts(left.copy).reduce((all, text) => ({ ...all, ...sourcesOf(text) }), {});
  const copy = { tab, base: 0, unsaved: true, changedAt: wallNow, language, sources, prose, beside };
  if (!keepCopy(shelf.storage, { account: shelf.account, attempt }, copy)) return false;
  dropLeft(shelf, left);
  return true;
}

interface NewPlace {
  attempt: string;
  tab: string;
  wallNow: number;
}
