/** What the editor reads from Python's text itself, because basedpyright knows neither the kata nor the judge. */

/** The standard modules that the judge offers in every kata. A test compares them with the judge's own list. */
export const standardModules = `__future__ abc bisect collections collections.abc contextlib copy dataclasses datetime
  enum functools graphlib hashlib heapq http itertools json logging math operator random re string sys textwrap types
  typing`.split(/\s+/);

/** Only a kata with coroutines, as functions or as methods, offers asyncio. */
export const importableModules = (kataModule: string, contract: string): string[] => [
  kataModule,
  ...(/^ *async def /m.test(contract) ? ['asyncio'] : []),
  ...standardModules,
];

const commentOrString = /#.*|("""|''')(?:\\[^]|[^\\])*?(?:\1|$)|(["'])(?:\\[^]|[^\\\n])*?\2/g;

/** The source's lines, with each character of a comment or a string replaced by `#`. */
const maskedLines = (source: string): string[] =>
  source.replace(commentOrString, (text) => text.replace(/[^\r\n]/g, '#')).split(/\r?\n/);

/** The names that a solution must define: those that the contract declares but does not offer in `__all__`. */
export function requiredNames(contract: string): string[] {
  const offered = /^__all__ = \[[^\]]*/m.exec(contract)?.[0] ?? '';
  return maskedLines(contract)
    .flatMap((line) => /^(?:(?:async def|def|class) ([a-z]\w*)|([a-z]\w*):)/i.exec(line)?.slice(1).join('') ?? [])
    .filter((name) => !offered.includes(`"${name}"`));
}

export interface RefusedImport {
  /** From 1. */
  line: number;
  module: string;
}

/** Reads only unindented imports. Others may never run, as under `if __name__ == "__main__":`. */
export function refusedImports(source: string, importable: readonly string[]): RefusedImport[] {
  return maskedLines(source).flatMap((text, index) => {
    const [, from, list] = /^\uFEFF?(?:from\s+([\w.]+)\s+import\b|import\s+([\w., \t]+))/.exec(text) ?? [];
    const modules = (from ?? list ?? '').split(',').flatMap((item) => /[\w.]+/.exec(item) ?? []);
    return modules.filter((module) => !importable.includes(module)).map((module) => ({ line: index + 1, module }));
  });
}

/** Each line's indentation, if it has a tab. A line that continues a string has none. Lines count from 1. */
export const tabbedLines = (source: string): { line: number; indentation: string }[] =>
  maskedLines(source).flatMap((text, index) => {
    const indentation = /^ *\t[ \t]*/.exec(text)?.[0];
    return indentation ? [{ line: index + 1, indentation }] : [];
  });
