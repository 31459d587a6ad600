/**
 * `npm run bench:pages`: how long an instructor waits for each page of a large cohort, and how many queries it takes.
 * Queries must not grow with the number of learners, so it counts them in a small cohort too.
 *
 *     npm run --silent bench:pages -- [--json]
 *
 * It uses a temporary installation. It is not a test, because other load on the machine changes the result.
 */
import { parseArgs } from 'node:util';
import { runCommand } from '#contract/command/failure.ts';
import { ensure, ensureGenerated, site } from '../build/products.ts';

const { values } = parseArgs({ options: { json: { type: 'boolean', default: false } } });
const log = (line: string): void => console.error(line);

await runCommand(async () => {
  await ensureGenerated(log);
  await ensure(site(), log);
  // Imported late: it needs the generated client.
  const { measurePages } = await import('./pages/measure-pages.ts');
  const { pageTable } = await import('./pages/page-table.ts');
  const figures = await measurePages(log);
  console.log(values.json ? JSON.stringify(figures, null, 2) : pageTable(figures));
});
process.exit(0); // The migration engine leaves a timer of ten seconds behind.
