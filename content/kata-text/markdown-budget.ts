/**
 * Decides in linear time whether a text is cheap enough to read as Markdown. The parser has no limits of its own, and
 * a few kilobytes can cost it minutes. Only a parser knows what is code, so marks in code count too. Pure.
 */

/** More than any field takes. A draft's preview may be longer, and so may a text whose hidden marks are spelt out. */
const usualLengthMax = 25_000;
/** Of quotations, lists and footnotes. Rendering recurses once per level. */
const depthMax = 32;
/** Per block. Emphasis and brackets nest by these marks. */
const looseMarksMax = 200;

/** `text` must end its lines with \n alone. */
export function fitsMarkdownBudget(text: string, lengthMax = usualLengthMax): boolean {
  const { length } = text;
  if (length > lengthMax) return false;
  const blocks = text.split(/\n[ \t]*\n/).map(measureBlock);
  return (
    blocks.every(({ depth, looseMarks }) => depth <= depthMax && looseMarks <= looseMarksMax) &&
    sum(blocks.map(({ pieces }) => pieces)) <= 1000 + length / 10 &&
    sum(blocks.map(({ searched }) => searched)) <= 300_000 + 50 * length &&
    copiedByReferences(text) <= 10_000 + 2 * length
  );
}

/** The cost of the lines between two blank ones. No paragraph or table reaches further. */
interface BlockCost {
  depth: number;
  /** Marks without a partner close by. The parser may search the whole block for each. */
  looseMarks: number;
  /** Lines, markers, cells and marks. Each may become an element. */
  pieces: number;
  /** How many characters the parser may read again while it searches. */
  searched: number;
}

/** Begins a quotation, a list's item or a footnote. Sticky, so it matches only the run at the start of a line. */
const marker = /[ \t]*(?:>|(?:[-+*]|\d{1,9}[.)])(?=[ \t]|$)|\[\^(?:\\.|[^\\[\] ])+\]:)/gy;
const horizontalRule = /^([-*_])(?:\1| )*$/;
const mark = /[*_~`]{1,2}|[[<@]|www\.|:\/\//gi;

/** A citation, or short and plain brackets with their address. */
const closedBrackets = /(?<!\\)(?:\[\[[\w-]+\]\]|\[[^[\]\\`<>]{0,200}\](?:\([^\s()<\\]*\))?)(?!\()/g;
const closedEmphasis = /(?<!\S)(\*{1,3}|_{1,3}|~~)(?!\s)[^*_~[\]\\`<>]{1,200}(?<!\s)\1(?![^\s.,:;!?)])/g;
/** Leaves out “snake_case”, “a < b” and a single backtick, of which only a paragraph's last can lack a partner. */
const looseMark = /[*~[\]]|(?<![a-z\d])_|_(?![a-z\d])|<[^ =]|\(<|``+/gi;

function measureBlock(block: string): BlockCost {
  const lines = block.split('\n').map((line) => (horizontalRule.test(line) ? '-' : line));
  const markers = lines.map((line) => line.match(marker) ?? []);
  const content = lines
    .map((line) => line.replace(marker, ''))
    .join('\n')
    // A bare address may swallow an opening bracket, which leaves its partner loose.
    .replace(/(?:www\.|:\/\/)\S*/gi, (address) => address.replaceAll('[', '\\['));
  const loose = content.replace(closedBrackets, 'x').replace(closedEmphasis, 'x');
  const looseMarks = count(loose, looseMark);
  // Each line may look back over the earlier ones, and each word to an open bracket.
  const lookedBack = 2 * lines.length ** 2 + wordsAfterOpenBracket(content) ** 2;
  return {
    depth: largest(markers.map(depthOf)),
    looseMarks,
    pieces: 1 + lines.length + markers.flat().length + cellsIn(lines) + count(content, mark),
    searched: looseMarks * block.length + lookedBack + searchedInAddresses(content),
  };
}

/** Each marker opens a level, and each two columns before it may continue one. */
const depthOf = (markers: readonly string[]): number =>
  sum(markers.map((one) => 1 + Math.floor(count(one, / /g) / 2) + 2 * count(one, /\t/g)));

/** A table pads every row to the width of its row of dashes, so even a line without a bar has cells. */
function cellsIn(lines: readonly string[]): number {
  let columns = 0;
  let cells = 0;
  for (const line of lines) {
    if (/^[ \t>|:-]+$/.test(line)) columns = Math.max(columns, count(line, /-+/g));
    cells += Math.max(columns, count(line, /\|/g));
  }
  return cells;
}

function wordsAfterOpenBracket(content: string): number {
  const open = content.replace(closedBrackets, (closed) => ' '.repeat(closed.length)).indexOf('[');
  return open < 0 ? 0 : count(content.slice(open), /[a-z\d]+|[^a-z\d\s]/gi);
}

/** At each punctuation mark in a bare address, the parser looks ahead for the address's end. */
const searchedInAddresses = (content: string): number =>
  sum(wordsOf(content).map((word) => (/www\.|:\/\/|@/i.test(word) ? count(word, /[^a-z\d]/gi) * word.length : 0)));

/** Each `[name]` repeats the address that `[name]:` defines, which is one word or stands in angle brackets. */
function copiedByReferences(text: string): number {
  if (!text.includes(']:')) return 0;
  const addresses = [...wordsOf(text), ...(text.match(/(?:^|\]:)[ \t>]*<.*/gm) ?? [])];
  return count(text, /\]/g) * largest(addresses.map(({ length }) => length));
}

const wordsOf = (text: string): string[] => text.split(/[ \t\n]+/);
const count = (text: string, pattern: RegExp): number => text.match(pattern)?.length ?? 0;
const sum = (numbers: readonly number[]): number => numbers.reduce((all, one) => all + one, 0);
const largest = (numbers: readonly number[]): number => numbers.reduce((most, one) => Math.max(most, one), 0);
