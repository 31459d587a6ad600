/** Maps positions in the generated code to the learner's own lines. */
import { SourceMap } from 'node:module';
import { guestFile, wrapperLines } from '../guest-module.ts';

export interface SourcePositions {
  /** Maps a position in the wrapped code to the learner's source, if possible. Lines and columns count from 1. */
  original(line: number, column: number): { line: number; column: number } | undefined;
  /** Converts every `solution:LINE:COLUMN` in a text to the learner's numbering. */
  rewrite(text: string): string;
}

/** `map` is esbuild's source map as JSON, and `lines` is the length of the learner's source. */
export function sourcePositions(map: string, lines: number): SourcePositions {
  const sourceMap = new SourceMap(JSON.parse(map));
  const original: SourcePositions['original'] = (line, column) => {
    const entry = sourceMap.findEntry(line - 1 - wrapperLines, Math.max(0, column - 1));
    if (!('originalLine' in entry) || entry.originalLine === undefined || entry.originalLine >= lines) return undefined;
    return { line: entry.originalLine + 1, column: entry.originalColumn + 1 };
  };
  const rewrite: SourcePositions['rewrite'] = (text) =>
    text.replace(/\bsolution:(\d{1,7}):(\d{1,7})/g, (whole, line, column) => {
      const at = original(Number(line), Number(column));
      return at ? `${guestFile}:${at.line}:${at.column}` : whole;
    });
  return { original, rewrite };
}
