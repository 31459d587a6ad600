/** The board's columns and header row: each column's title, which sorts by it, how many have met it, and the link to its results. */
import { ArrowDown, ArrowUp } from 'lucide-react';
import type { CSSProperties } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import { placeOf } from '#contract/teaching/zones.ts';
import { counted } from '#contract/text/counted.ts';
import { shortDay, wallWords } from '#contract/text/wall-time.ts';
import type { BoardRow } from '#server/summaries/board/board.ts';
import { Link } from '#ui/controls/link.tsx';
import { smallIcon } from '#ui/signs/icon.ts';
import { dueNext, widthRem } from './board-columns.ts';
import type { RowLayout } from './board-row.tsx';
import type { BoardView } from './board-view.ts';

type Sort = BoardView['sort'];

interface BoardHeadProps {
  rows: readonly BoardRow[];
  layout: RowLayout;
  /** The cohort's. */
  timeZone: string;
  nowMs: number;
  sort: Sort;
  onSort: (sort: Sort) => void;
}

export function BoardHead({ rows, layout: { columns, points: total }, timeZone, nowMs, sort, onSort }: BoardHeadProps) {
  const shared = rows.map(({ work }) => work).filter((work) => work !== null);
  const head = { sort, onSort };
  const hasDues = columns.some(({ due }) => due !== null);
  const next = dueNext(columns, nowMs);
  return (
    <>
      <colgroup>
        <col />
        {columns.map((column) => (
          <col
            key={column.id}
            style={{ '--rem': widthRem(column) } as CSSProperties}
            data-next={next.includes(column) || undefined}
          />
        ))}
        <col span={2} className="num" />
      </colgroup>
      <thead>
        <tr>
          <SortHead column="name" title="Learner" {...head} />
          {columns.map((column, index) => {
            const { id, title, due, points, room, results } = column;
            const met = shared.filter((work) => work.cells[index]!.state === 'met').length;
            const when =
              due &&
              `${room ? 'exam until' : 'due'} ${wallWords(due.wall, new Date(nowMs).toISOString())} ${placeOf(timeZone)}`;
            const hint = [visibleText(column.hint), !column.counts && 'optional', when].filter(Boolean).join(', ');
            return (
              <SortHead
                key={id}
                column={id}
                title={visibleText(title)}
                hint={hint}
                isNext={next.includes(column)}
                {...head}
              >
                <span className="board-share">
                  <span className="meter">
                    <i style={{ width: `${shared.length === 0 ? 0 : Math.round((100 * met) / shared.length)}%` }} />
                  </span>
                  {met}
                  <span className="sr-only"> met it</span>
                </span>
                <span className="block">{counted(points, 'point')}</span>
                {hasDues && (
                  <span className="block">{due ? `${room ? 'exam' : 'due'} ${shortDay(due.wall)}` : '\u00a0'}</span>
                )}
                <Link href={results} aria-label={`Results of ${visibleText(column.hint)}`}>
                  Results
                </Link>
              </SortHead>
            );
          })}
          <SortHead column="met" title="Points" end {...head}>
            <span className="block">of {total}</span>
          </SortHead>
          <SortHead column="seen" title="Seen" end {...head} />
        </tr>
      </thead>
    </>
  );
}

interface SortHeadProps extends Pick<BoardHeadProps, 'sort' | 'onSort'> {
  column: string;
  title: string;
  hint?: string | undefined;
  /** Right-aligned, above numbers. */
  end?: boolean;
  isNext?: boolean;
  children?: React.ReactNode;
}

function SortHead({ column, title, hint, end = false, isNext = false, sort, onSort, children }: SortHeadProps) {
  const current = sort.by === column;
  const Arrow = sort.reversed ? ArrowUp : ArrowDown;
  return (
    <th
      scope="col"
      className={end ? 'num' : undefined}
      aria-sort={current ? (sort.reversed ? 'descending' : 'ascending') : undefined}
      data-next={isNext || undefined}
    >
      {isNext && <b className="board-next">Due next </b>}
      <button
        type="button"
        className="board-sort"
        title={hint}
        onClick={() => onSort({ by: column, reversed: current && !sort.reversed })}
      >
        <bdi>{title}</bdi>
        {current && <Arrow {...smallIcon} size={12} />}
      </button>
      {children}
    </th>
  );
}
