/** Compares two versions of a text word by word. Pure. */
import { diffWordsWithSpace } from 'diff';

export type Piece = { kind: 'kept' | 'added' | 'removed'; text: string };

/** Unrelated texts take long to compare, and their diff is useless. */
const timeoutMs = 300;

/** Returns the pieces in reading order, each removal before its replacement. */
export function wordDiff(before: string, after: string): Piece[] {
  const changes = diffWordsWithSpace(before, after, { timeout: timeoutMs }) ?? [
    { value: before, removed: true, added: false },
    { value: after, removed: false, added: true },
  ];
  return changes
    .filter(({ value }) => value !== '')
    .map(({ value, added, removed }) => ({ kind: added ? 'added' : removed ? 'removed' : 'kept', text: value }));
}

export const isChanged = (pieces: readonly Piece[]): boolean => pieces.some(({ kind }) => kind !== 'kept');
