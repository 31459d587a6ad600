/**
 * The site's front process: `node ops/server/front/main.ts PAGE_PROCESSES`. Its environment comes from
 * `processEnvironment` (ops/server/settings.ts). It listens on the port, and passes what it does not answer itself to
 * Next, in ops/server/pages/main.ts.
 */
import { runCommand } from '#contract/command/failure.ts';
import { startPageProcesses } from '../pages/page-processes.ts';

await runCommand(async () => {
  const pages = startPageProcesses(Number(process.argv[2] ?? 1));
  // Imported late, so that the page processes load at the same time.
  const { startFront } = await import('./front.ts');
  await startFront(pages);
  await pages.ready;
  process.send?.('ready');
});
