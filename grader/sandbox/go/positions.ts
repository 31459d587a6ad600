/** Finds places in a Go source. The module's lines are the learner's own, but hostile. */
import type { SourcePositions } from '../engine.ts';
import { ownName } from './own-name.ts';
import type { Finding } from './run-builder.ts';

/** A timer names its function by Go's symbol, and knows its first line. */
const isSymbol = (name: string): boolean => name.startsWith('solution.');

export function positionsIn(source: string, declared: readonly Finding[]): SourcePositions {
  const lines = source.split('\n').length;
  /** A facade names the contract's functions as JavaScript does. */
  const declarationsOf = (name: string): Finding[] => {
    const exported = name.charAt(0).toUpperCase() + name.slice(1);
    const wanted = name === exported ? `New${name}` : exported;
    return declared.filter(({ text }) => text === wanted);
  };
  return {
    original: (line, column) => ({ line: Math.min(line, lines), column }),
    rewrite: (text) => text,
    nameOf: (name) => (isSymbol(name) ? ownName(name) || undefined : declarationsOf(name)[0]?.text),
    startOf(name, line) {
      if (isSymbol(name)) return Math.min(line, lines);
      // Two types may each have a method of that name.
      const [only, other] = declarationsOf(name);
      return other ? undefined : only?.line;
    },
  };
}
