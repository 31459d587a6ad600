/**
 * The entry of Go's script, which holds all of the editor's Go. Nothing in it may import Monaco or zod, except their
 * types. Client only.
 */
import { serveGo } from './go-service.ts';
import { goConfiguration, goTokens } from './go-syntax.ts';
import type { SupportFor } from './language-support.ts';

export const supportFor: SupportFor = (monaco) => ({
  configuration: goConfiguration,
  tokens: goTokens,
  indentation: { tabSize: 4, insertSpaces: false },
  startChecker: (task) => serveGo(monaco, task),
});
