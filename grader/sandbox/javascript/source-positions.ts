/** Maps positions in the generated code to the learner's own lines. */
import { SourceMap } from 'node:module';
import type { SourcePositions } from '../engine.ts';
import { rewriting, wrapperLines } from '../module-wrapper.ts';

/**
 * Where each of the parser's lines begins in the editor, counted from 1. JavaScript ends a line at U+2028 and U+2029,
 * and editors do not.
 */
export function lineStarts(source: string): { line: number; column: number }[] {
  return source.split(/\r\n|[\n\r]/).flatMap((text, index) => {
    const columns = [1, ...[...text.matchAll(/[\u2028\u2029]/g)].map((found) => found.index + 2)];
    return columns.map((column) => ({ line: index + 1, column }));
  });
}

/** `map` is esbuild's source map of `source`, as JSON. */
export function sourcePositions(map: string, source: string): SourcePositions {
  const starts = lineStarts(source);
  const sourceMap = new SourceMap(JSON.parse(map));
  const original: SourcePositions['original'] = (line, column) => {
    const entry = sourceMap.findEntry(line - 1 - wrapperLines, Math.max(0, column - 1));
    if (!('originalLine' in entry)) return undefined;
    const start = starts[entry.originalLine];
    return start && { line: start.line, column: start.column + entry.originalColumn };
  };
  const nameOf: SourcePositions['nameOf'] = (name, line, column) => {
    if (name !== '') {
      // To keep names apart, esbuild appends a number, or puts an underscore before the name of a class.
      const words = new Set(source.match(identifiers));
      return [name, name.replace(/\d+$/, ''), name.replace(/^_/, '')].find((word) => words.has(word));
    }
    // The engine gives no name to a function that is assigned to a property, as in `Process.prototype.send = …`.
    const at = original(line, column);
    const before =
      at &&
      source
        .split(/\r\n|[\n\r]/)
        [at.line - 1]!.slice(0, at.column - 1)
        .trimEnd();
    return before?.endsWith('=') ? before.match(identifiers)?.at(-1)?.slice(0, 100) : undefined;
  };
  return { original, rewrite: rewriting(original), nameOf };
}

const identifiers = /#?[\p{ID_Continue}$]+/gu;
