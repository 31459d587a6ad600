/** Formats a stamp: its vector if it has one, otherwise its Lamport time. */
import { clip, inLine, member, numberIn } from '#content/words/reading.ts';

/** "[2,0]"; null if there is no vector. Entries that are not numbers appear as they are. */
export function vectorIn(stamp: unknown): string | null {
  const vector = member(stamp, 'vector');
  if (!Array.isArray(vector)) return null;
  return `[${vector
    .slice(0, 12)
    .map((entry) => inLine(entry, 8))
    .join(',')}${vector.length > 12 ? ',…' : ''}]`;
}

export const lamportIn = (stamp: unknown): string | null => {
  const time = numberIn(stamp, 'lamport');
  return time === null ? null : String(time);
};

/** "Lamport 4"; empty if there is none. */
export function lamportInShort(stamp: unknown): string {
  const lamport = lamportIn(stamp);
  return lamport === null ? '' : `Lamport ${lamport}`;
}

/** Either, in at most 24 characters: "[1,0]", "Lamport 4"; empty if there is neither. */
export function stampInShort(stamp: unknown): string {
  return clip(vectorIn(stamp) ?? lamportInShort(stamp), 24);
}

/** Both: "Lamport 4, vector [1,3,0]". */
export function stampInFull(stamp: unknown): string {
  const lamport = lamportIn(stamp);
  const vector = vectorIn(stamp);
  return [lamport && `Lamport ${lamport}`, vector && `vector ${vector}`].filter(Boolean).join(', ');
}
