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
import type { PageFigures } from './pages/measure-pages.ts';

const { values } = parseArgs({ options: { json: { type: 'boolean', default: false } } });
const log = (line: string): void => console.error(line);

const head = ['page', 'ms', 'database ms', 'CPU ms', 'queries', 'with 40 learners', 'kB'];

function pageTable(figures: readonly PageFigures[]): string {
  const rows = figures.map(({ page, small, large }) =>
    large === null
      ? [page, 'not found', '', '', '', '', '']
      : [
          page,
          ...[large.ms, large.databaseMs, large.cpuMs].map((ms) => ms.toFixed(0)),
          ...[large.queries, small?.queries].map((queries) => queries?.toFixed(queries % 1 === 0 ? 0 : 1) ?? ''),
          (large.bytes / 1000).toFixed(0),
        ],
  );
  const widths = head.map((title, column) => Math.max(title.length, ...rows.map((row) => row[column]!.length)));
  const line = (row: readonly string[]): string =>
    row.map((cell, column) => (column === 0 ? cell.padEnd(widths[0]!) : cell.padStart(widths[column]!))).join('  ');
  return [head, widths.map((width) => '-'.repeat(width)), ...rows].map(line).join('\n');
}

await runCommand(async () => {
  await ensureGenerated(log);
  await ensure(site(), log);
  // Imported late: it needs the generated client.
  const { measurePages } = await import('./pages/measure-pages.ts');
  const figures = await measurePages(log);
  console.log(values.json ? JSON.stringify(figures, null, 2) : pageTable(figures));
});
