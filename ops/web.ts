/**
 * The site's front process: `node ops/web.ts PAGE_PROCESSES`. Its environment comes from `processEnvironment`
 * (ops/settings.ts). It listens on the port, and passes what it does not answer itself to Next, in ops/pages.ts.
 */
import { runCommand } from '#contract/command/failure.ts';
import { startPageProcesses } from './web/page-processes.ts';

await runCommand(async () => {
  const pages = startPageProcesses(Number(process.argv[2] ?? 1));
  // Imported late, so that the page processes load at the same time.
  const { startFront } = await import('./web/front.ts');
  await startFront(pages);
  await pages.ready;
  process.send?.('ready');
});
