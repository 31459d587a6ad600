/** A learner's row on the board. On a phone it is a line with their ring. */
import { memo } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import type { BoardCell, BoardRow as Row } from '#server/board/board.ts';
import { Link } from '#ui/controls/link.tsx';
import { Tip } from '#ui/controls/tip.tsx';
import { RequirementRing } from '#ui/standing/ring.tsx';
import type { ShownColumn } from './board-view.ts';
import { CellGlyph } from './cell-glyph.tsx';
import { agoText, cellWords, lateWords, lineWords, stageTitle } from './cell-words.ts';

/** What all rows have in common. */
export interface RowLayout {
  columns: readonly ShownColumn[];
  /** How many columns count, shown or not. They come first in a row's cells. */
  needed: number;
  /** The course's points. Null if it has none. */
  points: number | null;
}

interface BoardRowProps {
  row: Row;
  layout: RowLayout;
  /** Their page. */
  href: string;
  nowMs: number;
  /** Whether Tab stops here. It stops at only one row. */
  tabbable: boolean;
  /** Whether the ring can be visible. */
  ring: boolean;
}

/** Every refresh brings new objects, most of which equal the old ones. */
export const BoardRow = memo(PlainRow, ({ row: before, ...old }, { row, ...next }) => {
  const alike =
    old.href === next.href && old.tabbable === next.tabbable && old.ring === next.ring && old.layout === next.layout;
  const seenAlike = agoOf(before, old.nowMs) === agoOf(row, next.nowMs);
  return alike && seenAlike && (before === row || JSON.stringify(before) === JSON.stringify(row));
});

const agoOf = ({ work }: Row, nowMs: number): string => (work === null ? '' : agoText(work.seenMs, nowMs));

function PlainRow({ row, layout: { columns, needed, points }, href, nowMs, tabbable, ring }: BoardRowProps) {
  const { name, work } = row;
  const [reason, ...others] = work?.stuck ?? [];
  const ago = agoOf(row, nowMs);
  const cells = work === null ? [] : columns.map((column) => ({ column, cell: work.cells[column.index]! }));
  const late = cells.map(({ cell, column }) => lateWords(cell, column)).join('');
  return (
    <tr data-learner={row.id} data-href={href}>
      {ring && (
        <td className="board-ring" aria-hidden="true">
          <RequirementRing
            states={Array.from({ length: needed }, (_, index) => work?.cells[index]!.state ?? 'open')}
            label=""
            size="small"
          />
        </td>
      )}
      <th scope="row">
        <span className="board-name">
          <Link href={href} className="quiet truncate" data-stop="name" tabIndex={tabbable ? 0 : -1}>
            <bdi>{visibleText(name)}</bdi>
          </Link>
          {reason && (
            <Tip
              tip={[reason, ...others].map(({ why }) => (
                <span key={why} className="block">
                  {why}
                </span>
              ))}
              className="tag tag-ochre"
              data-stop="stuck"
              tabIndex={-1}
            >
              <span className="truncate">{reason.mark}</span>
            </Tip>
          )}
        </span>
      </th>
      {work === null ? (
        <td colSpan={columns.length + 2} className="board-private" data-stop={columns[0]?.id} tabIndex={-1}>
          not shared
        </td>
      ) : (
        <>
          {cells.map((one) => (
            <RequirementCell key={one.column.id} {...one} />
          ))}
          <td className="num board-met" data-stop="met" tabIndex={-1}>
            {work.met === needed ? <b>{work.points ?? work.met}</b> : (work.points ?? work.met)}
            <span className="unit wide:hidden">of {points ?? needed}</span>
          </td>
          <td className="num board-seen" data-stop="seen" tabIndex={-1}>
            {ago === '' ? (
              <span className="wide:hidden">not started</span>
            ) : (
              <>
                <span className="wide:hidden">seen </span>
                {ago}
                {ago !== 'now' && <span className="wide:hidden"> ago</span>}
              </>
            )}
            <span className="wide:hidden">{cells.map(({ cell, column }) => lineWords(cell, column)).join('')}</span>
            {late !== '' && <span className="board-late wide:hidden">{late}</span>}
          </td>
        </>
      )}
    </tr>
  );
}

function RequirementCell({ cell, column }: { cell: BoardCell; column: ShownColumn }) {
  const { figure, aside, spoken } = cellWords(cell, column.counts);
  const { state, lateness, pasted } = cell;
  const stage = stageTitle(cell, column);
  const tone = lateness === 'overdue' ? 'board-late' : state === 'open' ? 'text-ink-3' : undefined;
  return (
    <td className="board-cell" data-stop={column.id} tabIndex={-1}>
      <CellGlyph state={state} lateness={lateness} />
      <span aria-hidden="true" className={tone} title={lateness === 'not-late' ? undefined : spoken}>
        {pasted && figure.includes(':') ? <u>{figure}</u> : figure}
        {aside && (
          <small className={`${lateness === 'late' ? 'board-late' : ''} ${figure === '' ? 'ml-0' : ''}`}>{aside}</small>
        )}
      </span>
      <span className="sr-only">
        {spoken}
        {stage !== null && ', at stage '}
      </span>
      {stage !== null && <span className="board-stage">{stage}</span>}
      {state === 'open' && cell.stage === 'passed' && <span className="board-stage">All stages hold</span>}
    </td>
  );
}
