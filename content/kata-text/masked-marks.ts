/**
 * Makes any text cheap to parse. In a block that exceeds the parser's budget, stand-ins replace the punctuation, so that
 * block reads as plain text. Headings, fences and comments keep their marks, because they decide what a learner may see.
 * Each stand-in is one character, so offsets stay true. Pure.
 */
import { fitsMarkdownBudget } from './markdown-budget.ts';
import { matchComments } from './tree.ts';

/** A file's 64 KiB. */
const lengthMax = 65_536;
/** The parser's time grows with the square of a paragraph's lines. */
const linesMax = 300;
/** With more, even plain paragraphs cost seconds, so the whole file counts as one block. */
const fileLinesMax = 5_000;

const marks = '!"$%&\'()*+,-./:;<=>?@[\\]^_`{|}~\n';
/** Unicode sets these 32 aside for a program's internal use. */
const standIns = /[\uFDD0-\uFDEF]/g;
const standInFor = (mark: string): string => String.fromCharCode(0xfdd0 + marks.indexOf(mark));

export const hasStandIns = (text: string): boolean => text.search(standIns) >= 0;

export const unmasked = (text: string): string =>
  text.replaceAll(standIns, (standIn) => marks[standIn.charCodeAt(0) - 0xfdd0]!);

export const withoutStandIns = (text: string): string => text.replaceAll(standIns, '\uFFFD');

const fence = /^[ \t]*(?:`{3,}[^`]*|~{3,}[^~]*)$/;
const isStructure = (line: string): boolean => fence.test(line) || /^ {0,3}#|<!--|-->/.test(line);

/** `text` must have no stand-ins, and end its lines with \n alone. */
export function masked(text: string): string {
  if (fitsMarkdownBudget(text, lengthMax)) return text;
  const delimiters = matchComments(text).flatMap(({ 0: { length }, index }) => [index, index + length - '-->'.length]);
  const mask = (isCostly: (block: string) => boolean): string => {
    const kept = new Set(delimiters);
    let offset = 0;
    return text
      .split(/(\n(?:[ \t]*\n)+)/)
      .map((block, index) => {
        offset += block.length;
        const isGap = index % 2 === 1;
        return isGap || !isCostly(block) ? block : maskBlock(block, offset - block.length, kept);
      })
      .join('');
  };
  if (text.split('\n').length > fileLinesMax) return maskBlock(text, 0, new Set(delimiters));
  const partly = mask((block) => !fitsMarkdownBudget(block, lengthMax));
  return fitsMarkdownBudget(partly, lengthMax) ? partly : mask(() => true);
}

/** `delimiters` has the offsets at which closed comments begin and end. */
function maskBlock(block: string, offset: number, delimiters: ReadonlySet<number>): string {
  let start = offset;
  const lines = block.split('\n').map((line, index) => {
    const at = start;
    start += line.length + 1;
    if (fence.test(line)) return line;
    return line.replaceAll(/<!--|-->|^<\/?(?=[a-z])|[!"$-/:-@[-`{-~]/gi, (found: string, column: number) => {
      // A block of HTML, such as a long table, costs this parser nothing as long as it knows it for one.
      const opensHtml = index === 0 && column === 0 && /^<\/?$/.test(found);
      const isDelimiter = found.length > 2 && delimiters.has(at + column);
      const closesName = index === 0 && found === '>' && /^<\/?[a-z\d]+$/i.test(line.slice(0, Math.min(column, 20)));
      return opensHtml || isDelimiter || closesName ? found : found.replaceAll(/./g, standInFor);
    });
  });
  if (lines.length <= linesMax) return lines.join('\n');
  const endsLine = (index: number): boolean => isStructure(lines[index]!) || isStructure(lines[index - 1]!);
  return lines.map((line, index) => (index === 0 ? '' : endsLine(index) ? '\n' : standInFor('\n')) + line).join('');
}
