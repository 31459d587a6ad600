/** Which parts of a state share a table, and which way round it stands. */
import type { StatePart } from '../../../content/words/state-view.ts';

/** More nodes than that have no room side by side: they go one below the other. */
const besideMost = 3;
/** Of what a node holds. */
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
