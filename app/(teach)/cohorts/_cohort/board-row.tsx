/** A learner's row on the board. On a phone it is a line with their ring. */
import { memo } from 'react';
import { visibleText } from '../../../../content/words/visible-text.ts';
import type { BoardCell, BoardRow as Row } from '../../../_server/cohort/board.ts';
import { Link } from '../../../_ui/link.tsx';
import { RequirementGlyph } from '../../../_ui/standing/requirement-state.tsx';
import { RequirementRing } from '../../../_ui/standing/ring.tsx';
import { Tip } from '../../../_ui/tip.tsx';
import { cellIn, type ColumnSet, columnsIn, type WorkColumn } from './board-view.ts';
import { agoText, cellWords, lineWords } from './cell-words.ts';

interface BoardRowProps {
  row: Row;
  columns: ColumnSet;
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
    old.href === next.href && old.tabbable === next.tabbable && old.ring === next.ring && old.columns === next.columns;
  const seenAlike = agoOf(before, old.nowMs) === agoOf(row, next.nowMs);
  return alike && seenAlike && (before === row || JSON.stringify(before) === JSON.stringify(row));
});

const agoOf = ({ work }: Row, nowMs: number): string => (work === null ? '' : agoText(work.seenMs, nowMs));

function PlainRow({ row, columns, href, nowMs, tabbable, ring }: BoardRowProps) {
  const { name, work } = row;
  const [reason, ...others] = work?.stuck ?? [];
  const ago = agoOf(row, nowMs);
  const cells = columnsIn(columns).flatMap((column) =>
    work === null ? [] : { column, cell: cellIn(work, column), late: work.late.includes(column.index) },
  );
  const lateOn = cells.flatMap(({ column, late }) => (late ? column.title : []));
  return (
    <tr data-learner={row.id} data-href={href}>
      {ring && (
        <td className="board-ring" aria-hidden="true">
          <RequirementRing
            states={work?.cells.map(({ state }) => state) ?? columnsIn('standard').map(() => 'open' as const)}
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
        <td
          colSpan={columnsIn(columns).length + 2}
          className="board-private"
          data-stop={columnsIn(columns)[0]?.id}
          tabIndex={-1}
        >
          not shared
        </td>
      ) : (
        <>
          {cells.map((one) => (
            <RequirementCell key={one.column.id} {...one} />
          ))}
          <td className="num board-met" data-stop="met" tabIndex={-1}>
            {work.met === work.cells.length ? <b>{work.met}</b> : work.met}
            <span className="unit wide:hidden">of {work.cells.length}</span>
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
            {lateOn.length > 0 && <span className="board-late wide:hidden">, late on {lateOn.join(', ')}</span>}
          </td>
        </>
      )}
    </tr>
  );
}

interface RequirementCellProps {
  cell: BoardCell;
  late: boolean;
  column: WorkColumn;
}

function RequirementCell({ cell, late, column }: RequirementCellProps) {
  const { figure, aside, spoken } = cellWords(cell, late, column.set);
  return (
    <td className="board-cell" data-stop={column.id} tabIndex={-1}>
      <RequirementGlyph state={cell.state} />
      <span aria-hidden="true" className={cell.state === 'open' ? 'text-ink-3' : undefined}>
        {cell.pasted ? <u>{figure}</u> : figure}
        {aside && <small>{aside}</small>}
        {late && <small className={`board-late ${figure === '' ? 'ml-0' : ''}`}>late</small>}
      </span>
      <span className="sr-only">{spoken}</span>
    </td>
  );
}
