/** Stored hints go by their numbers in the version that serves their attempt. This says what those numbers mean. */
import { outline } from '#content/folder-files/outline.ts';
import { hintMovesBetween, type NumberedHint, withWithdrawn } from '#content/folder-files/renumber.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import type { Reading } from '../bulk-sql.ts';
import { readMaterial } from './read-material.ts';
import { oncePerVersion, parseStored } from './read-version.ts';

export const readOutline = oncePerVersion((files) => parseStored(outline, files));

/** Bounds the parsing. A hint that returns after more versions than this counts as a new one. */
const recalledVersionsMax = 20;

/** The hints that stored numbers mean while `version` serves. Its predecessors tell which were withdrawn. */
export async function readNumberedHints(reading: Reading, kata: string, version: number): Promise<NumberedHint[]> {
  const recalled = await reading.$queryRaw<{ number: number }[]>`
    select v.number from "KataVersion" serving join "KataVersion" v using (kata, contract)
    where kata = ${kata} and serving.number = ${version}::int and v.number <= serving.number
    order by v.number desc limit ${recalledVersionsMax}::int`;
  let hints: NumberedHint[] = [];
  for (const { number } of recalled.toReversed()) {
    const outlined = await readOutline(reading, kata, number);
    hints = outlined === null ? [] : withWithdrawn(hints, outlined.hints);
  }
  return hints;
}

/**
 * The number to store for a hint that a page showed. That page may have loaded before the kata's version was added.
 * Undefined if its version had no such hint.
 */
export async function currentHintNumber(
  reading: Reading,
  kata: Kata,
  { hint, version }: { hint: number; version?: number | undefined },
): Promise<number | undefined> {
  if (!kata.own || version === undefined || version >= kata.own.version)
    return hint <= (await readMaterial(reading, kata)).texts.hints.length ? hint : undefined;
  const shown = await readOutline(reading, kata.slug, version);
  const current = await readNumberedHints(reading, kata.slug, kata.own.version);
  return hintMovesBetween(shown?.hints ?? [], current).numbers[hint - 1];
}
