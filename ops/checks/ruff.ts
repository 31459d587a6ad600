/**
 * Ruff as WebAssembly, so that contributors need no Python. It sees only text, so this module applies the parts of
 * ruff.toml that name files.
 */
import { readFileSync } from 'node:fs';
import { matchesGlob } from 'node:path';
import { type Diagnostic, initSync, PositionEncoding, Workspace } from '@astral-sh/ruff-wasm-web';
import { parse } from 'smol-toml';
import { z } from 'zod';

const patterns = z.array(z.string());
const configSchema = z.looseObject({
  'line-length': z.number(),
  'extend-exclude': patterns,
  format: z.looseObject({ exclude: patterns }),
  lint: z.looseObject({ ignore: patterns, 'per-file-ignores': z.record(z.string(), patterns) }),
});

/** Paths are relative to the repository's root. */
export interface Ruff {
  isExempt(file: string): boolean;
  /** One line per problem. */
  lint(file: string, source: string): string[];
  /** Returns a source with a syntax error as it is: `lint` reports that. */
  format(file: string, source: string): string;
}

/** `narrowWidth` is for the files that ruff.toml keeps from Ruff's own formatting. */
export function loadRuff(toml: string, narrowWidth: number): Ruff {
  initSync({ module: readFileSync(new URL(import.meta.resolve('@astral-sh/ruff-wasm-web/ruff_wasm_bg.wasm'))) });
  const config = configSchema.parse(parse(toml));
  const matches = (file: string, globs: string[]): boolean => globs.some((glob) => matchesGlob(file, glob));

  function workspaceFor(file: string): Workspace {
    const { 'per-file-ignores': perFile, ignore, ...lint } = config.lint;
    const ignoredHere = Object.entries(perFile).flatMap(([glob, rules]) => (matchesGlob(file, glob) ? rules : []));
    const width = matches(file, config.format.exclude) ? narrowWidth : config['line-length'];
    const options = { ...config, 'line-length': width, lint: { ...lint, ignore: [...ignore, ...ignoredHere] } };
    return new Workspace(options, PositionEncoding.Utf16);
  }

  return {
    isExempt: (file) => matches(file, config['extend-exclude']),
    lint: (file, source) =>
      (workspaceFor(file).check(source) as Diagnostic[]).map(
        ({ start_location: { row, column }, code, message }) => `${file}:${row}:${column}: ${code} ${message}`,
      ),
    format(file, source) {
      const workspace = workspaceFor(file);
      try {
        return workspace.format(source);
      } catch {
        return source;
      }
    },
  };
}
