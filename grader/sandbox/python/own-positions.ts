/** Python runs the learner's own text, so its positions need no map. They are hostile, though. */
import type { SourcePositions } from '../engine.ts';

export function ownPositions(source: string): SourcePositions {
  const lines = source.split(/\r\n|[\n\r]/).length;
  const defined = new Set(Array.from(source.matchAll(/\b(?:def|class)\s+(\p{ID_Continue}+)/gu), ([, name]) => name));
  return {
    original: (line, column) => ({ line: Math.min(line, lines), column }),
    rewrite: (text) => text,
    // A facade names the contract's functions as JavaScript does.
    nameOf: (name) =>
      [name, name.replace(/[A-Z]/g, (capital) => `_${capital.toLowerCase()}`)].find((one) => defined.has(one)),
  };
}
