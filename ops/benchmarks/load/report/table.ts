/** The report's columns. */
import type { Compared } from '../sizing.ts';

export const row = (name: string, ...cells: (string | number)[]): string =>
  name.padEnd(30) + cells.map((cell) => ` ${cell.toLocaleString('en-GB')}`.padStart(9)).join('');

export const fixed = (value: number, digits: number): string =>
  value.toLocaleString('en-GB', { minimumFractionDigits: digits, maximumFractionDigits: digits });

export const ratioRow = (name: string, { ownMs, otherMs, ratio }: Compared): string =>
  row(name, fixed(ownMs, 1), fixed(otherMs, 1), fixed(ratio, 2));
