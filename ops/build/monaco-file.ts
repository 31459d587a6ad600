import { globSync } from 'node:fs';
import { mismatch } from '#contract/installation/insides.ts';
import { root } from './root.ts';

/** The path, from the root, of the one file in Monaco's package that matches. Throws if Monaco has moved it. */
export function requireMonacoFile(pattern: string): string {
  const files = globSync(`node_modules/monaco-editor/${pattern}`, { cwd: root });
  if (files.length !== 1) throw new Error(mismatch('Monaco', `one file at ${pattern}`, String(files.length)));
  return `./${files[0]}`;
}
