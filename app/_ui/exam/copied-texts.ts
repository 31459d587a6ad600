/**
 * Remembers which texts were copied within an attempt. It stores fingerprints, which survive a reload and serve the
 * attempt's other tabs, but leave no code on a shared computer.
 */

const storageKey = 'quorum-dojo/copied';

/** Enough for a clipboard's history. */
const textsMax = 100;

export interface CopiedTexts {
  add(text: string): void;
  has(text: string): boolean;
}

/**
 * FNV-1a, because pages on plain HTTP have no crypto.subtle. It ignores white space, which clipboards and fields
 * rewrite: line ends on Windows, no-break spaces, and line breaks in a one-line box.
 */
function fingerprintOf(text: string): string {
  const bare = text.replaceAll(/\s/g, '');
  let hash = 0x811c9dc5;
  for (let index = 0; index < bare.length; index++) hash = Math.imul(hash ^ bare.charCodeAt(index), 0x01000193);
  return `${bare.length}:${hash >>> 0}`;
}

/** If `storage` throws, the texts are remembered only by the returned object. */
export function copiedTexts(attempt: string, storage: () => Pick<Storage, 'getItem' | 'setItem'>): CopiedTexts {
  const unstored = new Set<string>();
  const stored = (): string[] => {
    try {
      return storage().getItem(storageKey)?.split(' ') ?? [];
    } catch {
      return [];
    }
  };
  return {
    add(text) {
      const print = fingerprintOf(attempt + text);
      try {
        storage().setItem(storageKey, [...new Set([print, ...stored()])].slice(0, textsMax).join(' '));
      } catch {
        unstored.add(print);
      }
    },
    has(text) {
      const print = fingerprintOf(attempt + text);
      // A pasted file has no text, and must match nothing.
      return text !== '' && (unstored.has(print) || stored().includes(print));
    },
  };
}
