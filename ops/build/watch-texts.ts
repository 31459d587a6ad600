/** Lets `npm run dev` show a corrected YAML text as it shows changed code: Next reloads the modules that this renews. */
import { globSync, watch } from 'node:fs';
import { dirname, join } from 'node:path';
import { OperatorError } from '#contract/command/failure.ts';
import { ensureGenerated } from './products.ts';
import { root } from './root.ts';

/** Watches until `signal` aborts. A mistake is logged, and the site keeps the last good texts. */
export function watchTexts(log: (line: string) => void, signal: AbortSignal): void {
  const report = (error: unknown): void => {
    if (!signal.aborted) log(error instanceof OperatorError ? error.message : String(error));
  };
  const renew = (): void => void ensureGenerated(log, signal).catch(report);
  let pending: NodeJS.Timeout | undefined;
  // Folders rather than files, because many editors save by replacing the file.
  for (const folder of new Set(globSync('content/**/*.yaml', { cwd: root }).map(dirname)))
    watch(join(root, folder), { signal }, (_, name) => {
      if (!name?.endsWith('.yaml')) return;
      // One save causes several events.
      clearTimeout(pending);
      pending = setTimeout(renew, 200);
    });
}
