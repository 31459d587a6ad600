/** The figures as a table: one line a page. */
import type { PageFigures } from './measure-pages.ts';

const head = ['page', 'ms', 'database ms', 'CPU ms', 'queries', 'with 40 learners', 'kB'];

export function pageTable(figures: readonly PageFigures[]): string {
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
