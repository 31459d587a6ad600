/** A learner's row on the board. On a phone it is a line with their ring. */
import { memo } from 'react';
import { visibleText } from '../../../../content/words/visible-text.ts';
import type { BoardCell, BoardRow as Row } from '../../../_server/cohort/board.ts';
import { Link } from '../../../_ui/link.tsx';
import { RequirementGlyph } from '../../../_ui/standing/requirement-state.tsx';
import { RequirementRing } from '../../../_ui/standing/ring.tsx';
import { Tip } from '../../../_ui/tip.tsx';
import { requirementColumns } from './board-view.ts';
import { agoText, cellWords } from './cell-words.ts';

interface BoardRowProps {
  row: Row;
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
  const alike = old.href === next.href && old.tabbable === next.tabbable && old.ring === next.ring;
  const seenAlike = agoOf(before, old.nowMs) === agoOf(row, next.nowMs);
  return alike && seenAlike && (before === row || JSON.stringify(before) === JSON.stringify(row));
});

const agoOf = ({ work }: Row, nowMs: number): string => (work === null ? '' : agoText(work.seenMs, nowMs));

function PlainRow({ row, href, nowMs, tabbable, ring }: BoardRowProps) {
  const { name, work } = row;
  const [reason, ...others] = work?.stuck ?? [];
  const ago = agoOf(row, nowMs);
  return (
    <tr data-learner={row.id} data-href={href}>
      {ring && (
        <td className="board-ring" aria-hidden="true">
          <RequirementRing
            states={work?.cells.map(({ state }) => state) ?? requirementColumns.map(() => 'open' as const)}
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
        <td colSpan={requirementColumns.length + 2} className="board-private" data-stop="clocks" tabIndex={-1}>
          not shared
        </td>
      ) : (
        <>
          {work.cells.map((cell, index) => (
            <RequirementCell
              key={index}
              cell={cell}
              late={work.late.includes(index)}
              column={requirementColumns[index]?.id}
            />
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
            {work.cells.map(
              ({ state, stages }, column) =>
                state === 'open' &&
                stages !== null && (
                  <span key={column} className="wide:hidden">
                    , {requirementColumns[column]?.title} at {stages} stages
                  </span>
                ),
            )}
            {work.late.length > 0 && (
              <span className="board-late wide:hidden">
                , late on {work.late.map((column) => requirementColumns[column]?.title).join(', ')}
              </span>
            )}
          </td>
        </>
      )}
    </tr>
  );
}

interface RequirementCellProps {
  cell: BoardCell;
  late: boolean;
  column: string | undefined;
}

function RequirementCell({ cell, late, column }: RequirementCellProps) {
  const { figure, aside, spoken } = cellWords(cell, late);
  return (
    <td className="board-cell" data-stop={column} tabIndex={-1}>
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
