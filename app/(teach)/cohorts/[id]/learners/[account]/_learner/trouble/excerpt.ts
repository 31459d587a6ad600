/** The source lines around a given line. Pure. */

interface ExcerptLine {
  /** From 1. */
  number: number;
  text: string;
  /** Whether this is the given line. */
  marked: boolean;
}

const around = 2;
/** A minified source is one line of any length. */
const charactersMax = 200;

/**
 * `line` counts from 1. Returns `[]` if the source has no such line. Drops blank lines at the edges, and shared
 * indentation.
 */
export function excerptOf(source: string, line: number): ExcerptLine[] {
  const lines = source.split(/\r\n|\r|\n/);
  if (line < 1 || line > lines.length) return [];
  const first = Math.max(1, line - around);
  const chosen = lines.slice(first - 1, line + around).map((text, index) => ({
    number: first + index,
    text: text.replaceAll('\t', '  ').trimEnd(),
    marked: first + index === line,
  }));
  const filled = ({ text, marked }: ExcerptLine): boolean => text !== '' || marked;
  const kept = chosen.slice(chosen.findIndex(filled), chosen.findLastIndex(filled) + 1);
  const indents = kept.filter(({ text }) => text !== '').map(({ text }) => text.length - text.trimStart().length);
  const indent = indents.length > 0 ? Math.min(...indents) : 0;
  return kept.map((one) => ({ ...one, text: shorten(one.text.slice(indent)) }));
}

const shorten = (text: string): string => (text.length > charactersMax ? `${text.slice(0, charactersMax)}…` : text);
