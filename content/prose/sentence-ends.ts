/**
 * Finds sentence ends in learners' prose. A wrong refusal blocks the learner, while a reviewer sees everything that
 * passes, so it splits only if no reader would disagree. It uses patterns rather than Intl.Segmenter, which ends a
 * sentence after “e.g.”, at a question mark inside a URL and at “!=”, and whose tables differ between engines.
 */

const words = (list: string): ReadonlySet<string> => new Set(list.split(/\s+/));

/** These abbreviations introduce something, so they never end a sentence. */
const leading = words(`e.g eg i.e ie c.f cf vs viz approx ca incl esp resp dr prof mr mrs fig figs eq eqs vol
  aka ex ej z.b d.h vgl bzw ggf inkl insb p.ex`);

/**
 * These may or may not end a sentence, depending on the next word. So may initials and words without a vowel: “St.”,
 * “Ltd.”, “pp.”
 */
const either = words(
  'etc al inc co corp ed eds est dept univ proc conf symp trans comm req config def num ref usw min max no app chap sect alg',
);

/** When capitalised, these begin a sentence, because none of them is a name. */
const beginnings = words(`a an the this that these those there here it its he she they we you his her their our your my
  one no not nothing nobody none neither each every all any both either some most many few such other another more only even just also
  and or but nor so yet if when whenever while as since because after before until once unless although though
  however therefore thus hence then otherwise instead meanwhile now today later next finally first second third
  what which who whose why how where is are was were does do did has have can could will would should must may might
  in on at by for from of to with without within during under over between through yes let take use add send keep
  node nodes process processes server servers client clients leader leaders follower followers candidate candidates replica replicas
  event events message messages request requests clock clocks counter counters term terms vote votes key keys`);

/** An end mark, any closing marks, and a space, which rules out “node.js” and “x != y”. The mark 。 needs no space. */
const end = /(?<!\p{STerm})(?<mark>\p{STerm}+)(?<closing>["')\]*_]*)(?: +|(?<=[。．！？｡]["')\]*_]*))/gu;

/** Normalises the text: code becomes one word, quotation marks become straight, and a question mark joins its word. */
const shaped = (text: string): string =>
  text
    .replaceAll(/`[^`]+`/g, 'code')
    .replaceAll(/« | »(?![\p{L}\p{N}])/gu, '"')
    .replaceAll(/[“”„‟«»「」『』]/g, '"')
    .replaceAll(/[‘’‚‛‹›]/g, "'")
    .replaceAll('…', '...')
    .replaceAll(/ (?=[!?]+(?:[ "')\]]|$))/g, '')
    .replaceAll(/(?<![\p{L}\p{N}.])(\p{L})\. (?=\p{L}\.)/gu, '$1.');

const pair = /"[^"]+"|\([^()]+\)|\[[^[\]]+\]|(?<![\p{L}\p{N}])'(?! )(?:[^']|(?<=\p{L})'(?=\p{L}))+'(?![\p{L}\p{N}])/gu;

/**
 * An end inside quotation marks or brackets doesn't end the surrounding sentence. Marks around the whole text are
 * ignored.
 */
const outside = (text: string): string =>
  text
    .replace(/^"([^"]+)"$|^\(([^()]+)\)$/, '$1$2')
    .replaceAll(pair, (inside) => inside.replaceAll(/\p{STerm}(?![^\p{L}\p{N}]{0,9}$)/gu, ','));

/** Returns each sentence's normalised text. `text` must have no line breaks. */
export function sentencesIn(text: string): string[] {
  const line = outside(shaped(text));
  const sentences: string[] = [];
  let from = 0;
  for (const found of line.matchAll(end)) {
    const { mark, closing } = found.groups as { mark: string; closing: string };
    const to = found.index + found[0].length;
    if (!endsSentence(line.slice(from, found.index), mark, closing !== '', line.slice(to, to + 40))) continue;
    sentences.push(line.slice(from, to));
    from = to;
  }
  return [...sentences, line.slice(from)];
}

/**
 * `before` is the text since the last end. `closed` means closing marks follow `mark`, the full stop or other end mark.
 */
function endsSentence(before: string, mark: string, closed: boolean, after: string): boolean {
  const next = /^(?<opening>[^\p{L}\p{N}]*)(?<word>\p{N}+|[\p{L}\p{M}]+)/u.exec(after)?.groups;
  if (next === undefined) return true;
  const { opening, word } = next as { opening: string; word: string };
  if (/^[,;:–—-]/u.test(opening) || /^\p{Ll}/u.test(word)) return false;
  // “ON” and “FOR” are SQL keywords.
  const begins = opening === '' && /^\p{Lu}\P{Lu}*$/u.test(word) && beginnings.has(word.toLowerCase());
  if (/^\.{2,}$/.test(mark)) return begins;
  // “Was I charged?” may be followed by the name of the person who asks it.
  if (mark !== '.') return begins || !closed || !/[!?]$/.test(mark);
  switch (endingOf(before)) {
    case 'leading':
      return false;
    case 'either':
      return begins;
    case 'letter':
      return begins || /^\p{Lu}$/u.test(word);
    case 'word':
      // “No. 5”, “Oct. 21”, “min. 3 nodes”: only a list's number can begin a sentence.
      return !/^\p{N}/u.test(word) || /^\p{N}{1,2}[.)] /u.test(after);
  }
}

/** Classifies the last word of `before`, which a full stop follows. */
function endingOf(before: string): 'leading' | 'either' | 'letter' | 'word' {
  if (isListNumber(before)) return 'leading';
  const [, number, last = ''] = /(\p{N} ?)?(?<![\p{L}\p{N}.])(\p{L}[\p{L}.]*)$/u.exec(before.slice(-30)) ?? [];
  if (leading.has(last.toLowerCase())) return 'leading';
  if (either.has(last.toLowerCase()) || /^(?:\p{L}{1,2}\.)+\p{L}{1,2}$/u.test(last)) return 'either';
  // “150 ms.” and “5 s.” end a sentence like any word.
  if (number !== undefined) return 'word';
  if (/^\p{L}$/u.test(last)) return 'letter';
  return /^[B-DF-HJ-NP-TV-XZ]?[b-df-hj-np-tv-xz]+$/.test(last) ? 'either' : 'word';
}

/** “1.”, “a.” or “(2.” at the very start, “1.” after a colon, and “2.” after an earlier “1.”. */
function isListNumber(before: string): boolean {
  if (/^\W{0,3}(?:\p{N}{1,2}|\p{L}|[ivx]{1,4})$/u.test(before) || /: \(?[1ai]$/.test(before.slice(-4))) return true;
  const number = Number(/(?<= \(?)\d{1,2}$/.exec(before.slice(-4))?.[0] ?? 0);
  return number > 1 && before.includes(`${number - 1}. `);
}
