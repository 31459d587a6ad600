/**
 * Words for a trace that the judge corrupted to test `verify`. Its ledger has the true stamps, as in any other trace,
 * but the false ones are not the learner's mistake.
 */
import { fieldTable, isContradicted } from '#content/words/field-table.ts';
import { genericWords } from '#content/words/generic.ts';
import type { Scene } from '#content/words/scene.ts';
import type { TableCell, TraceTable } from '#content/words/tables.ts';

/** Older verdicts lack the mark, but their rule tells. */
export const isCorrupted = ({ rule, trace }: Scene): boolean =>
  trace.events.some(({ state }) => 'corrupted' in state) ||
  (rule?.startsWith('verify-') === true && isContradicted(trace));

export const tableNote = (scene: Scene): string =>
  isCorrupted(scene)
    ? 'The judge corrupted the underlined values on purpose. The true ones are below them.'
    : genericWords.tableNote(scene);

export function table(scene: Scene): TraceTable {
  if (!isCorrupted(scene)) return fieldTable(scene);
  const events = scene.trace.events.map(({ state: { corrupted: _, ...state }, ...event }) => ({ ...event, state }));
  const drawn = fieldTable({ ...scene, trace: { ...scene.trace, events } });
  return { ...drawn, rows: drawn.rows.map((row) => ({ ...row, cells: row.cells.map(withoutBlame) })) };
}

const withoutBlame = (cell: TableCell): TableCell =>
  cell.versus
    ? { ...cell, versus: { kind: 'stored', spoken: ', corrupted by the judge from ', text: cell.versus.text } }
    : cell;
