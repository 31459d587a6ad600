/** Benchmark figures, for the table and for JSON. */

export interface Figure {
  /** What was measured, in a few words. */
  what: string;
  /** The kata's slug, or empty if the figure concerns no kata. */
  kata: string;
  value: number;
  unit: string;
  /** Absent if the figure has no target. */
  target?: { value: number; than: 'at most' | 'at least' };
}

/** A figure of a kata that is named elsewhere. */
export type Row = [what: string, value: number, unit: string, target?: Figure['target']];

export const atMost = (value: number): Figure['target'] => ({ value, than: 'at most' });
export const atLeast = (value: number): Figure['target'] => ({ value, than: 'at least' });

export const figuresOf = (kata: string, rows: readonly Row[]): Figure[] =>
  rows.map(([what, value, unit, target]) => ({ kata, what, value, unit, ...(target && { target }) }));

/** The middle value, or the lower of the middle two. NaN for an empty list. */
export function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  return sorted[Math.floor((sorted.length - 1) / 2)] ?? NaN;
}

export const geometricMean = (values: readonly number[]): number =>
  Math.exp(values.reduce((sum, value) => sum + Math.log(value), 0) / values.length);

export const worst = (values: readonly number[]): number => values.reduce((a, b) => Math.max(a, b), -Infinity);

export const reached = ({ value, target }: Figure): boolean | undefined =>
  target && (target.than === 'at most' ? value <= target.value : value >= target.value);

/** The table: one line a figure, numbers right-aligned, targets beside them. */
export function table(figures: readonly Figure[]): string {
  const rows = figures.map((figure) => [
    figure.kata,
    figure.what,
    shown(figure.value),
    figure.unit,
    figure.target ? `${figure.target.than} ${shown(figure.target.value)}` : '',
    { true: 'met', false: 'not met', undefined: '' }[String(reached(figure)) as 'true' | 'false' | 'undefined'],
  ]);
  const head = ['kata', 'measurement', 'value', 'unit', 'target', ''];
  return aligned(head, rows, (column) => column === 2);
}

/** A row may be shorter than the head. */
export function aligned(
  head: readonly string[],
  rows: readonly string[][],
  isNumber: (column: number) => boolean,
): string {
  const widths = head.map((title, column) =>
    worst([title, ...rows.map((row) => row[column] ?? '')].map((cell) => cell.length)),
  );
  const line = (row: readonly string[]) =>
    row
      .map((cell, column) =>
        isNumber(column) ? cell.padStart(widths[column] as number) : cell.padEnd(widths[column] as number),
      )
      .join('  ')
      .trimEnd();
  return [line(head), line(widths.map((width) => '-'.repeat(width))), ...rows.map(line)].join('\n');
}

function shown(value: number): string {
  if (Math.abs(value) >= 1000) return Math.round(value).toLocaleString('en-GB');
  return value >= 100 || Number.isInteger(value) ? String(Math.round(value)) : value.toPrecision(3);
}
