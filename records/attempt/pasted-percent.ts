/**
 * How much of a source arrived at once. Pure: every text that was saved on the way to it is compared with all that was there before, and
 * what is new of it with what anybody can type in the time that it took.
 */

/** A text on the way, in the order in which they arrived. */
export interface ArrivedText {
  text: string;
  /** For how long its editor had been written in since the save before; null where nobody knows, and then it was typed. */
  unsavedMs: number | null;
}

/** Faster than anybody types, white space and punctuation apart, with names completed by the editor. */
const typedPerSecond = 15;
/** What comes at once from an editor itself: an import, a renamed variable, a few lines of a helper. */
const alwaysTyped = 200;
/** Where as many characters in a row agree, it is the same text: longer than a name, shorter than most lines. */
const gramLength = 24;
/** Of all that changed, so many characters are looked at, the latest: a long sitting changes less, and a program that saves for ever must not hold up the site. */
const changedMax = 150_000;
/** Enough of a change's neighbours to recognise them, white space included. */
const aroundLength = 200;

const isFasterThanTyping = (characters: number, unsavedMs: number | null): boolean =>
  unsavedMs !== null && characters > alwaysTyped + (typedPerSecond * unsavedMs) / 1000;

/** Whether `arrived` differs from the text before it by more than anybody types. Text that was moved counts here: it costs no look at the history. */
export function mayHaveArrivedAtOnce(before: string, { text, unsavedMs }: ArrivedText): boolean {
  return isFasterThanTyping(changedPart(before, text).length, unsavedMs);
}

/**
 * The largest piece of `source` that arrived at once, in percent of what was written: of all of it but the starter, which is `given`. Text
 * that was there before is no arrival: undo, a moved function, a restored draft, another language. `texts` ends with `source` itself.
 */
export function pastedPercentOf(source: string, given: readonly string[], texts: readonly ArrivedText[]): number {
  const starter = new Set<string>();
  for (const text of given) addGrams(starter, bare(text));
  const known = new Set(starter);
  const pieces: Set<string>[] = [];
  for (const { changed, unsavedMs } of latestChanges(texts)) {
    const fresh = runsWithout(known, changed);
    if (isFasterThanTyping(lengthOf(fresh), unsavedMs)) pieces.push(gramsOf(fresh));
    addGrams(known, changed);
  }
  const written = runsWithout(starter, bare(source));
  const all = lengthOf(written);
  const left = (piece: Set<string>): number => lengthOf(written.flatMap((run) => runsWithout(piece, run)));
  const largest = Math.max(0, ...pieces.map((piece) => all - left(piece)));
  return all === 0 ? 0 : Math.round((100 * largest) / all);
}

function latestChanges(texts: readonly ArrivedText[]): { changed: string; unsavedMs: number | null }[] {
  const changes = texts.map(({ text, unsavedMs }, at) => ({
    changed: changedPart(texts[at - 1]?.text ?? '', text, aroundLength),
    unsavedMs,
  }));
  let left = changedMax;
  const from = changes.findLastIndex(({ changed }) => (left -= changed.length) < 0);
  return changes.slice(from + 1);
}

/** Without what formatting adds, removes or swaps: white space, quotes, semicolons, commas, parentheses and the bars of unions. */
const bare = (text: string): string => text.replaceAll(/[\s'";,()|]+/g, '');

/** Bare, the part of `after` in which all that differs from `before` lies, with so many characters `around` it. */
function changedPart(before: string, after: string, around = 0): string {
  const shorter = Math.min(before.length, after.length);
  let from = 0;
  while (from < shorter && before.charCodeAt(from) === after.charCodeAt(from)) from += 1;
  let to = after.length;
  const ahead = before.length - after.length;
  while (to > from && to + ahead > from && before.charCodeAt(to + ahead - 1) === after.charCodeAt(to - 1)) to -= 1;
  return bare(after.slice(Math.max(0, from - around), to + around));
}

function addGrams(grams: Set<string>, text: string): void {
  for (let at = 0; at + gramLength <= text.length; at += 1) grams.add(text.slice(at, at + gramLength));
}

function gramsOf(texts: readonly string[]): Set<string> {
  const grams = new Set<string>();
  for (const text of texts) addGrams(grams, text);
  return grams;
}

/** What is left of `text` without all that is in `grams`. */
function runsWithout(grams: ReadonlySet<string>, text: string): string[] {
  const runs: string[] = [];
  let from = 0;
  for (let at = 0; at + gramLength <= text.length; at += 1) {
    if (!grams.has(text.slice(at, at + gramLength))) continue;
    if (at > from) runs.push(text.slice(from, at));
    from = at + gramLength;
  }
  if (from < text.length) runs.push(text.slice(from));
  return runs;
}

const lengthOf = (runs: readonly string[]): number => runs.reduce((sum, run) => sum + run.length, 0);
