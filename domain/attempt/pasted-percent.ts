/**
 * Estimates how much of a source arrived at once. Pure. It compares each saved text with all earlier ones, and the new
 * part with how much a person could type in that time.
 */

/** One saved text on the way to the source. Lists of them are in order of arrival. */
export interface ArrivedText {
  text: string;
  /** How long its editor had held unsaved changes. Null if unknown, in which case the text counts as typed. */
  unsavedMs: number | null;
}

/** Faster than anyone types, even with autocompletion. White space and punctuation do not count. */
const typedPerSecond = 15;
/** Editors insert this much at once by themselves: an import, a renamed variable, a few lines of a helper. */
const alwaysTyped = 200;
/** A match of this many consecutive characters counts as the same text: longer than a name, shorter than most lines. */
const gramLength = 24;
/**
 * Only this many changed characters are examined, latest first. A long attempt changes fewer, and a script that saves
 * for ever must not stall the worker.
 */
const changedMax = 150_000;
/** Enough context around a change to recognise its neighbours, white space included. */
const aroundLength = 200;

const isFasterThanTyping = (characters: number, unsavedMs: number | null): boolean =>
  unsavedMs !== null && characters > alwaysTyped + (typedPerSecond * unsavedMs) / 1000;

/**
 * Whether `arrived` differs from the previous text by more than anyone could type. Moved text counts here, which saves
 * reading the history.
 */
export function mayHaveArrivedAtOnce(before: string, { text, unsavedMs }: ArrivedText): boolean {
  return isFasterThanTyping(changedPart(before, text).length, unsavedMs);
}

/**
 * The largest piece of `source` that arrived at once, as a percentage of everything but the starter, which is in
 * `given`. Text seen before does not count: an undo, a moved function, a restored draft, another language. `texts` ends
 * with `source` itself.
 */
export function pastedPercentOf(source: string, given: readonly string[], texts: readonly ArrivedText[]): number {
  const changes = latestChanges(texts);
  // A change that could be typed whole holds no piece, so it matters only if a larger one follows.
  const lastLarge = changes.findLastIndex(({ changed, unsavedMs }) => isFasterThanTyping(changed.length, unsavedMs));
  if (lastLarge === -1) return 0;
  const starter = indexOf(given);
  const seen = new Set<string>();
  const known: Grams = { has: (gram) => starter.has(gram) || seen.has(gram) };
  // A gram is fresh only once, so it belongs to at most one piece.
  const pieces = new Map<string, number>();
  for (const [piece, { changed, unsavedMs }] of changes.slice(0, lastLarge + 1).entries()) {
    const fresh = runsWithout(known, changed);
    if (isFasterThanTyping(lengthOf(fresh), unsavedMs)) for (const gram of gramsOf(fresh)) pieces.set(gram, piece);
    addGrams(seen, changed);
  }
  if (pieces.size === 0) return 0;
  const written = runsWithout(starter, bare(source));
  const all = lengthOf(written);
  return all === 0 ? 0 : Math.round((100 * largestPiece(pieces, written)) / all);
}

/** The most characters of `runs` that one piece's grams cover. It reads them once, however many pieces there are. */
function largestPiece(pieces: ReadonlyMap<string, number>, runs: readonly string[]): number {
  const lengths = new Map<number, number>();
  for (const run of runs) {
    const lastAt = new Map<number, number>();
    for (let at = 0; at + gramLength <= run.length; at += 1) {
      const piece = pieces.get(run.slice(at, at + gramLength));
      if (piece === undefined) continue;
      const added = Math.min(gramLength, at - (lastAt.get(piece) ?? -Infinity));
      lengths.set(piece, (lengths.get(piece) ?? 0) + added);
      lastAt.set(piece, at);
    }
  }
  return Math.max(0, ...lengths.values());
}

type Grams = Pick<ReadonlySet<string>, 'has'>;

/** More than there are katas. Only an author who edits their texts fills it. */
const indexesMax = 50;
const indexes = new Map<string, Grams>();

/** A kata's texts take longer to index than a learner's, so each index is kept. */
function indexOf(given: readonly string[]): Grams {
  const key = given.join('\0');
  if (indexes.size > indexesMax) indexes.clear();
  const index = indexes.get(key) ?? gramsOf(given.map(bare));
  indexes.set(key, index);
  return index;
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

/**
 * Strips the characters that formatting adds, removes or swaps: white space, quotes, semicolons, commas, parentheses
 * and the bars of unions.
 */
const bare = (text: string): string => text.replaceAll(/[\s'";,()|]+/g, '');

/**
 * The part of `after` that contains all differences from `before`, plus `around` characters of context, stripped by
 * `bare`.
 */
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

/** The runs of `text` that remain after removing everything in `grams`. */
function runsWithout(grams: Grams, text: string): string[] {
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
