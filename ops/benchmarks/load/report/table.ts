/** The report's columns. */

export const row = (name: string, ...cells: (string | number)[]): string =>
  name.padEnd(30) + cells.map((cell) => cell.toLocaleString('en-GB').padStart(9)).join('');

export const fixed = (value: number, digits: number): string =>
  value.toLocaleString('en-GB', { minimumFractionDigits: digits, maximumFractionDigits: digits });
