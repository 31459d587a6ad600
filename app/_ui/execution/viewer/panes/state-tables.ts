/** Groups the parts of a state into tables, and transposes wide ones. */
import type { StatePart } from '#content/words/tables.ts';

/** More nodes than this do not fit side by side, so they become rows. */
const besideMost = 3;
/** The most fields that fit side by side in a transposed table. */
const fieldsMost = 4;

/** Parts with the same columns share a table. */
export function tablesOf(parts: readonly StatePart[]): StatePart[][] {
  const tables: StatePart[][] = [];
  for (const part of parts.map(turnedIfWide)) {
    const table = tables.at(-1);
    if (table?.[0]!.columns.join('\n') === part.columns.join('\n')) table.push(part);
    else tables.push([part]);
  }
  return tables;
}

function turnedIfWide(part: StatePart): StatePart {
  const { title, columns, rows } = part;
  if (columns.length <= besideMost || rows.length > fieldsMost) return part;
  return {
    title,
    columns: rows.map(({ name }) => name),
    rows: columns.map((name, column) => ({ name, cells: rows.map(({ cells }) => cells[column] ?? { text: '' }) })),
  };
}
