/** Finds the saved remarks that a reviewer asks for by typing a slash. Pure. */

/** `start`: the slash's index. `words`: what follows it, up to the caret. */
export type Slash = { start: number; words: string };

/** A slash asks only at the start of a word, so “and/or” and “this / that” are just text. */
export function slashAt(text: string, caret: number): Slash | null {
  const [asked, words] = /(?<=^|\s)\/((?:[^\s/][^\n/]{0,59})?)$/.exec(text.slice(0, caret)) ?? [];
  return asked === undefined ? null : { start: caret - asked.length, words: words! };
}

const folded = (text: string): string => text.normalize('NFKD').replaceAll(/\p{M}/gu, '').toLowerCase();

/** The remarks that hold every word, in any order and regardless of case and accents. */
export function matching<Remark extends { text: string }>(remarks: readonly Remark[], words: string): Remark[] {
  const wanted = folded(words).split(/\s+/);
  return remarks.filter(({ text }) => wanted.every((word) => folded(text).includes(word)));
}
