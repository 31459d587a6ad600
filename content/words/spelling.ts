/** Spells a contract's names as the submission's language does. A trace itself always holds JavaScript's. */
import { translateQuoting } from '#contract/language/vocabulary.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { inLine } from './reading.ts';

/** `word` must be ours, never the learner's: a name, an error code, or `null`, `true` or `false`. */
export const spelt = ({ spelling }: Trace, word: string): string =>
  spelling && Object.hasOwn(spelling, word) ? inLine(spelling[word], 40) : word;

/** A sentence of the judge's that a trace holds. */
export const sentenceIn = ({ spelling }: Trace, text: string): string =>
  spelling ? translateQuoting(text, spelling) : text;

/** Like `inLine`, but spells null and booleans. A learner's text "null" stays as it is. */
export const valueInLine = (trace: Trace, value: unknown, most: number): string =>
  value === null || typeof value === 'boolean' ? spelt(trace, String(value)) : inLine(value, most);

/** A message's type: an error code, or a call, perhaps with more words or its result, as in "insert → true". */
export const typeInLine = (trace: Trace, type: string, most: number): string =>
  inLine(
    type.replace(/(?<=^| → )\w+/g, (word) => spelt(trace, word)),
    most,
  );
