/** A learner's row on the board. On a phone, a short course's cells lie below the name. */
import { memo } from 'react';
import { totalOf } from '#content/course/points.ts';
import { visibleText } from '#content/words/visible-text.ts';
import type { BoardCell, BoardColumn, BoardRow as Row } from '#server/summaries/board/board.ts';
import { Link } from '#ui/controls/link.tsx';
import { Tip } from '#ui/controls/tip.tsx';
import { RequirementGlyph } from '#ui/standing/requirement-state.tsx';
import { hasNotStarted } from './board-view.ts';
import { agoText, cellWords } from './cell-words.ts';

/** What all rows have in common. */
export interface RowLayout {
  columns: readonly BoardColumn[];
  /** How many columns count. */
  needed: number;
  /** The course's points. */
  points: number;
}

interface BoardRowProps {
  row: Row;
  layout: RowLayout;
  /** Their page. */
  href: string;
  nowMs: number;
  /** Whether Tab stops here. It stops at only one row. */
  tabbable: boolean;
}

/** Every refresh brings new objects, most of which equal the old ones. */
export const BoardRow = memo(PlainRow, ({ row: before, ...old }, { row, ...next }) => {
  const alike = old.href === next.href && old.tabbable === next.tabbable && old.layout === next.layout;
  const seenAlike = agoOf(before, old.nowMs) === agoOf(row, next.nowMs);
  return alike && seenAlike && (before === row || JSON.stringify(before) === JSON.stringify(row));
});

const agoOf = ({ work }: Row, nowMs: number): string => (work === null ? '' : agoText(work.seenMs, nowMs));

function PlainRow({ row, layout: { columns, needed, points }, href, nowMs, tabbable }: BoardRowProps) {
  const { name, left, work } = row;
  const behind = work?.behind ? [{ mark: 'far behind', why: work.behind }] : [];
  const [reason, ...others] = [...(work?.stuck ?? []), ...behind];
  const ago = agoOf(row, nowMs);
  const exempted = totalOf(columns.filter((_, index) => work?.cells[index]!.exempt));
  return (
    <tr data-learner={row.id} data-href={href}>
      <th scope="row">
        <span className="board-name">
          <Link href={href} className="quiet truncate" data-stop="name" tabIndex={tabbable ? 0 : -1}>
            <bdi>{visibleText(name)}</bdi>
          </Link>
          {left && <span className="tag"> left</span>}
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
        <td colSpan={columns.length + 2} className="text-ink-3" data-stop={columns[0]?.id} tabIndex={-1}>
          <span>not shared</span>
        </td>
      ) : (
        <>
          {columns.map((column, index) => (
            <GradeCell
              key={column.id}
              column={column}
              cell={work.cells[index]!}
              href={column.room && `${column.room}/${row.id}`}
            />
          ))}
          <td className="num" data-stop="met" tabIndex={-1}>
            {work.met === needed ? <b>{work.points}</b> : work.points}
            <span className={`unit ${exempted > 0 ? '' : 'board-wordy'}`}>of {points - exempted}</span>
          </td>
          <td className="num text-ink-3" data-stop="seen" tabIndex={-1}>
            {ago === '' ? (
              hasNotStarted(row) && <span className="board-wordy">not started</span>
            ) : (
              <>
                {ago}
                {ago !== 'now' && <span className="board-wordy"> ago</span>}
              </>
            )}
          </td>
        </>
      )}
    </tr>
  );
}

interface GradeCellProps {
  cell: BoardCell;
  column: BoardColumn;
  /** An exam's cell opens the learner's marking page instead of their own. */
  href: string | undefined;
}

function GradeCell({ cell, column, href }: GradeCellProps) {
  const title = visibleText(column.title);
  if (cell.hidden || cell.exempt)
    return (
      <td className="board-cell" data-stop={column.id} tabIndex={-1}>
        <div data-title={title}>
          <small>{cell.exempt ? 'exempt' : 'not shared'}</small>
        </div>
      </td>
    );
  const { glyph, points, word, warns, spoken } = cellWords(cell, column);
  return (
    <td className="board-cell" data-stop={column.id} data-href={href} tabIndex={-1}>
      <div aria-hidden="true" title={spoken} data-title={title}>
        <RequirementGlyph state={glyph} />
        {points && <b>{points}</b>}
        {word && <small className={warns ? 'text-ochre' : undefined}>{word}</small>}
      </div>
      <span className="sr-only">{spoken}</span>
    </td>
  );
}
