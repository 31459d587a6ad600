/** Explains the symbols in the board's cells. */
import type { BoardColumn } from '#server/summaries/board/board.ts';
import { CellGlyph } from './cell-glyph.tsx';
import { stateWords } from './cell-words.ts';

const states = ['met', 'in-review', 'partly', 'open'] as const;

export function BoardLegend({ columns }: { columns: readonly BoardColumn[] }) {
  return (
    <p className="board-legend" aria-hidden="true">
      {states.map((state) => (
        <span key={state}>
          <CellGlyph state={state} lateness="not-late" />
          {stateWords[state]}
        </span>
      ))}
      {columns.some(({ due, room }) => due !== null && !room) && (
        <>
          <span>
            <CellGlyph state="met" lateness="late" />
            met late
          </span>
          <span>
            <CellGlyph state="open" lateness="overdue" />
            overdue
          </span>
        </>
      )}
      <span>
        <b>5</b> points
      </span>
      <span>
        <b>5*</b> adjusted
      </span>
      <span>11:04 best time</span>
      <span>×3 tries</span>
      <span>
        <u>11:04</u> pasted
      </span>
      {columns.some(({ room }) => room) && <span>An exam’s cell opens its marking page</span>}
    </p>
  );
}
