/**
 * The entry of Go's script, which holds all of the editor's Go. Nothing in it may import Monaco or zod, except their
 * types. Client only.
 */
import type { SupportFor } from '../monaco/language-support.ts';
import { serveGo } from './checker.ts';
import { goConfiguration, goTokens } from './syntax.ts';

export const supportFor: SupportFor = (monaco) => ({
  configuration: goConfiguration,
  tokens: goTokens,
  indentation: { tabSize: 4, insertSpaces: false },
  startChecker: (task) => serveGo(monaco, task),
});
