/** Explains the symbols in the board's cells. */
import type { BoardColumn } from '#server/board/board.ts';
import { CellGlyph } from './cell-glyph.tsx';
import { stateWord } from './cell-words.ts';

export function BoardLegend({ columns }: { columns: readonly BoardColumn[] }) {
  const counts = columns.some((column) => column.counts);
  const states = counts ? (['met', 'in-review', 'partly', 'open'] as const) : (['met', 'open'] as const);
  return (
    <p className="board-legend" aria-hidden="true">
      {states.map((state) => (
        <span key={state}>
          <CellGlyph state={state} lateness="not-late" />
          {stateWord(state, counts)}
        </span>
      ))}
      {columns.some(({ due }) => due !== null) && (
        <>
          <span className="max-wide:hidden">
            <CellGlyph state="met" lateness="late" />
            met late
          </span>
          <span className="max-wide:hidden">
            <CellGlyph state="open" lateness="overdue" />
            overdue
          </span>
        </>
      )}
      <span>11:04 best time (min:s)</span>
      <span>
        <small>×3</small> tries
      </span>
      <span>
        <u>11:04</u> pasted
      </span>
    </p>
  );
}
