/**
 * `npm run bench:pages`: how long an instructor waits for each page of a large cohort, and how many queries it takes.
 * Queries must not grow with the number of learners, so it counts them in a small cohort too.
 *
 *     npm run --silent bench:pages -- [--json] [--against COMMIT [--home]]
 *
 * `--against` compares only the cohort's page and its gradebook with an earlier commit's. With `--home`, it compares the
 * learners' home page instead.
 *
 * It uses a temporary installation. It is not a test, because other load on the machine changes the result.
 */
import { runCommand, OperatorError } from '#contract/command/failure.ts';
import { parseFlags } from '#contract/command/flags.ts';
import { ensure, ensureGenerated, site } from '../build/products.ts';
import type { Comparison } from './pages/against.ts';
import type { HomeComparison } from './pages/home.ts';
import type { PageFigures } from './pages/measure-pages.ts';

const log = (line: string): void => console.error(line);

const pageHead = ['page', 'ms', 'database ms', 'CPU ms', 'queries', 'with 40 learners', 'kB'];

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
  return tableOf(pageHead, rows);
}

const comparisonTable = (comparisons: readonly Comparison[], commit: string): string =>
  tableOf(
    ['page', 'partial credit', 'clock', 'all work changed', 'ms', commit, 'ratio'],
    comparisons.map(({ page, partial, untimed, changed, ms, otherMs }) => [
      page,
      partial ? 'yes' : 'no',
      untimed ? 'no' : 'yes',
      changed ? 'yes' : 'no',
      ms.toFixed(0),
      otherMs.toFixed(0),
      (ms / otherMs).toFixed(2),
    ]),
  );

const homeTable = (homes: readonly HomeComparison[], commit: string): string =>
  tableOf(
    ['home of', 'CPU ms', commit, 'ratio', 'bytes', commit, 'ratio'],
    homes.map(({ reader, own, other }) => [
      reader,
      ...[own.cpuMs, other.cpuMs, own.cpuMs / other.cpuMs].map((figure) => figure.toFixed(2)),
      String(own.bytes),
      String(other.bytes),
      (own.bytes / other.bytes).toFixed(2),
    ]),
  );

function tableOf(head: readonly string[], rows: readonly string[][]): string {
  const widths = head.map((title, column) => Math.max(title.length, ...rows.map((row) => row[column]!.length)));
  const line = (row: readonly string[]): string =>
    row.map((cell, column) => (column === 0 ? cell.padEnd(widths[0]!) : cell.padStart(widths[column]!))).join('  ');
  return [head, widths.map((width) => '-'.repeat(width)), ...rows].map(line).join('\n');
}

await runCommand(async () => {
  const { flags } = parseFlags(process.argv.slice(2), { flags: { json: 'switch', against: 'text', home: 'switch' } });
  if (flags.home && flags.against === undefined) throw new OperatorError('--home needs --against COMMIT.');
  await ensureGenerated(log);
  await ensure(site(), log);
  // Imported late: both need the generated client.
  if (flags.against !== undefined) {
    const { onBothSites, compareCohort } = await import('./pages/against.ts');
    if (flags.home) {
      const homes = await onBothSites(flags.against, log, (await import('./pages/home.ts')).compareHome);
      return console.log(flags.json ? JSON.stringify(homes, null, 2) : homeTable(homes, flags.against));
    }
    const comparisons = await onBothSites(flags.against, log, compareCohort);
    return console.log(flags.json ? JSON.stringify(comparisons, null, 2) : comparisonTable(comparisons, flags.against));
  }
  const { measurePages } = await import('./pages/measure-pages.ts');
  const figures = await measurePages(log);
  console.log(flags.json ? JSON.stringify(figures, null, 2) : pageTable(figures));
});
