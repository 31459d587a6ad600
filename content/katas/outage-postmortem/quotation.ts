/**
 * Checks whether a line occurs in a text word for word. The comparison ignores differences between a page, a copy of it
 * and a keyboard: character variants, and the marks that layout adds. Case, wording and punctuation inside the line
 * must match.
 */

const bullet = String.raw`[•◦▪▫■□●○‣⁃∙·▸►➤\uF0A7\uF0B7]`;
/** The space distinguishes a list's dash or number from "-5" and "1.5". */
const listMark = String.raw`(?:${bullet}|(?:[\p{Pd}*+]|[-=]>|[→⇒➔✓✔✅☐☑]|#{1,6}|\(?(?:\d{1,2}|[a-z]|[ivx]{2,4})[.)])\s)`;
const wrapping = String.raw`\s\p{Quotation_Mark}\x60´′″*_()[\].…`;
const opening = new RegExp(`^(?:${listMark}|[${wrapping}>])+`, 'u');
const closingMark = String.raw`[${wrapping}\p{Terminal_Punctuation}\p{Pd}]`;
/** The lookbehind keeps a long run of marks from being scanned once per mark. */
const closing = new RegExp(`(?<!${closingMark})${closingMark}+$`, 'u');

const withoutInvisibles = (text: string): string =>
  text.toWellFormed().replaceAll(/\u00AD\r?\n|[\p{Cf}\p{Variation_Selector}]|(?!\s)\p{Cc}/gu, '');

/**
 * Removes the marks that the writer put around a quotation: quotation marks, a bullet, an ellipsis, closing
 * punctuation.
 */
export const bareQuotation = (quotation: string): string =>
  withoutInvisibles(quotation).replace(opening, '').replace(closing, '');

const typedAs: Readonly<Record<string, string>> = {
  '×': 'x',
  '→': '->',
  '←': '<-',
  '⇒': '=>',
  '≤': '<=',
  '≥': '>=',
  '≠': '!=',
  '≈': '~',
  '∼': '~',
  '±': '+/-',
  '⁄': '/',
  œ: 'oe',
  æ: 'ae',
};

/** Normalises each character. A run of white space becomes one space, or one line break if it contained any. */
const folded = (text: string): string =>
  withoutInvisibles(text)
    // Before NFKC, which would turn a footnote mark into a plain digit and ´ into a space with an accent.
    .replaceAll(/(?<=\p{L}{2}|\p{P})[⁰¹²³⁴-⁹]+/gu, '[$&]')
    .replaceAll(/[\p{Quotation_Mark}′″ʼ´]+/gu, "'")
    // Normalising sorts a run of accents in quadratic time. No language needs over 30 (UAX 15, section 13).
    .replaceAll(/([\p{M}\p{Grapheme_Extend}]{30})[\p{M}\p{Grapheme_Extend}]+/gu, '$1')
    .normalize('NFKC')
    .replaceAll(/\P{ASCII}/gu, (character) => typedAs[character] ?? character)
    .replaceAll(/[\p{Pd}−]+(?:\s\p{Pd}+)*/gu, '-')
    .replaceAll(/\.(?: ?\.){2,}/g, '...')
    .replaceAll(/\s+/gu, (space) => (/[\n\r\v\f\u2028\u2029]/.test(space) ? '\n' : ' '));

/** "[1]", or the bare digits that a browser copies for a superscript. */
const footnoteMark = /\[\^?\d{1,3}\]|[†‡]|(?<=\p{Ll}{3}|\p{L}[.,;)'])\d{1,2}(?![\p{L}\p{N}]|[.,]\d)/uy;
const punctuation = String.raw`[-'\x60.,:;!?()[\]%‰°/<>=~\p{Sc}]`;

const unspacedScripts = ['Han', 'Hiragana', 'Katakana', 'Bopomofo', 'Thai', 'Lao', 'Khmer', 'Myanmar'];
/** A letter or accent of a script that puts no spaces between its words. */
const unspaced = String.raw`(?=[\p{L}\p{M}])[${unspacedScripts.map((script) => String.raw`\p{scx=${script}}`).join('')}]`;

/** Marks that only one side may have, in the order to try them. */
const layoutMarks: readonly RegExp[] = [
  // A word hyphenated at a line's end. A one-line field turns the break into a space.
  /(?<=\p{L})-\s(?=\p{L})/uy,
  footnoteMark,
  new RegExp(String.raw`(?:${bullet}|(?<=\n|[.:;] )${listMark}|(?<=\n)>)\s?`, 'uy'),
  // Markdown's code and emphasis.
  /`|\*+(?=\p{L})|(?<=\S)\*+(?!\d)|(?<![\p{L}\p{N}])_+|_+(?![\p{L}\p{N}])/uy,
  // A space beside punctuation or before a unit: "98 %", "40 ms", or the break that a link leaves before a comma.
  new RegExp(String.raw`(?<=${punctuation})\s|\s(?=${punctuation})|(?<=\d)\s(?=\p{L})`, 'uy'),
  // These scripts break a line anywhere, and only some writers put spaces around a Latin word.
  new RegExp(String.raw`(?<=${unspaced}|[。、])\s|\s(?=${unspaced})`, 'uy'),
];

function lengthAt(mark: RegExp, text: string, at: number): number {
  mark.lastIndex = at;
  return mark.exec(text)?.[0].length ?? 0;
}

/** A line break counts as a space, and a backtick can stand for an apostrophe. */
const compared = (character = ''): string => (character === '\n' ? ' ' : character === '`' ? "'" : character);

/**
 * Reads `line` and `source` side by side from `start`, stepping over layout marks. Returns where the line ends, or null
 * if they differ or the budget runs out.
 */
function endOfMatch(line: string, source: string, start: number, budget: { steps: number }): number | null {
  let inLine = 0;
  let inSource = start;
  while (inLine < line.length) {
    budget.steps -= 1;
    if (budget.steps < 0) return null;
    const quoted = compared(line[inLine]);
    const written = compared(source[inSource]);
    if (quoted === written) {
      inLine += 1;
      inSource += 1;
      continue;
    }
    // Each digit alone could be a footnote mark, but "node1" is not "node2".
    if (/\d\d/.test(quoted + written)) return null;
    const mark = layoutMarks.find((one) => lengthAt(one, line, inLine) + lengthAt(one, source, inSource) > 0);
    if (mark === undefined) return null;
    inLine += lengthAt(mark, line, inLine);
    inSource += lengthAt(mark, source, inSource);
  }
  return inSource;
}

/**
 * A word may end at any letter of a script without spaces. Intl.Segmenter only guesses those ends from a dictionary, and
 * a wrong guess would reject a true quotation.
 */
const wordPart = String.raw`(?!${unspaced})[\p{L}\p{N}]`;

/** Between two letters or digits, or at the separator inside a number. */
const insideWord = new RegExp(String.raw`(?<=${wordPart})${wordPart}|(?<=\d)[.,]\d|(?<=\d[.,])\d`, 'uy');

/**
 * True if `quotation` occurs in `text` without a gap, and neither begins nor ends inside a word. False for a blank
 * quotation.
 */
export function standsIn(quotation: string, text: string): boolean {
  const line = bareQuotation(folded(quotation).replace(/\[\^?\d{1,3}\][\s\p{P}]{0,4}$/u, ''));
  if (line === '') return false;
  const source = folded(text);
  // A real line differs from most places within a few steps. One made of layout marks is read in full at each.
  const budget = { steps: 20_000 + source.length };
  for (let start = source.indexOf(line[0]!); start >= 0; start = source.indexOf(line[0]!, start + 1)) {
    const end = lengthAt(insideWord, source, start) > 0 ? null : endOfMatch(line, source, start, budget);
    if (end !== null && (lengthAt(insideWord, source, end) === 0 || lengthAt(footnoteMark, source, end) > 0))
      return true;
  }
  return false;
}
