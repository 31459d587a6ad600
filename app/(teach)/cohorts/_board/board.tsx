'use client';
/** Learners by assignments: each learner's points, who is stuck, and on what. */
import { useRouter, useSearchParams } from 'next/navigation';
import { startTransition, useDeferredValue, useEffect, useMemo, useRef, useState, type MouseEvent } from 'react';
import { totalOf } from '#content/course/points.ts';
import type { BoardColumn } from '#server/summaries/board/board.ts';
import { useKeys } from '#ui/keyboard/use-keys.ts';
import { arrivalRem, isCrowded, totalRem } from './board-columns.ts';
import { BoardFilters } from './board-filters.tsx';
import { BoardHead } from './board-head.tsx';
import { BoardLegend } from './board-legend.tsx';
import { BoardRow, type RowLayout } from './board-row.tsx';
import { countShown, inSection, queryOf, rowsOf, sectionsOf } from './board-view.ts';
import { moveInGrid } from './grid-keys.ts';
import { unpackRows } from './packed-rows.ts';
import { useBoardScroll } from './use-board-scroll.ts';
import { useBoardView } from './use-board-view.ts';
import './board.css';
import './board-term.css';

/** The server renders this many rows, which fill a laptop's window. The browser renders the rest. */
const firstRows = 25;

interface BoardProps {
  cohort: string;
  columns: readonly BoardColumn[];
  /** From `packRows`. */
  rows: string;
  /** The cohort's time zone. */
  timeZone: string;
  /** The server's time. */
  nowMs: number;
}

export function Board({ cohort, columns, rows: packed, timeZone, nowMs }: BoardProps) {
  const rows = useMemo(() => unpackRows(packed), [packed]);
  const table = { columns, rows };
  const router = useRouter();
  const [view, change] = useBoardView(columns);
  const field = useRef<HTMLInputElement>(null);
  const [tabStop, setTabStop] = useState<string | null>(null);
  const { isReturn, frame } = useBoardScroll(cohort);
  const all = useAllRows(isReturn);
  useKeys({ '/': () => field.current?.select() });

  // Typed text shows at once, and the hundreds of rows follow when they can.
  const shownView = useDeferredValue(view);
  const layout = useLayout(columns);
  const found = rowsOf(table, shownView);
  const shown = all ? found : found.slice(0, firstRows);
  const stop = shown.some(({ id }) => id === tabStop) ? tabStop : shown[0]?.id;
  const query = queryOf(shownView);
  const { wide, phone } = arrivalRem(columns, nowMs);
  const sizes = { '--total-rem': totalRem(columns), '--arrival': `${wide}rem`, '--phone-arrival': `${phone}rem` };
  const open = ({ target, currentTarget }: MouseEvent | React.KeyboardEvent) => {
    if (!(target instanceof Element) || target.closest('a, button, [role=tooltip]')) return;
    const linked = target.closest<HTMLElement>('[data-href]');
    if (linked && currentTarget.contains(linked)) router.push(linked.dataset['href']!);
  };
  return (
    <section
      className="board"
      style={sizes as React.CSSProperties}
      data-crowded={isCrowded(columns) || undefined}
      aria-label="Progress in the course"
    >
      <BoardFilters
        sections={sectionsOf(rows, view.section)}
        view={view}
        counts={countShown(table, view.section)}
        field={field}
        onChange={change}
      />
      <div className="board-frame" {...frame}>
        <table role="grid" className="ledger ledger-dense" aria-label="Learners">
          <BoardHead
            rows={inSection(rows, view.section)}
            layout={layout}
            timeZone={timeZone}
            nowMs={nowMs}
            sort={view.sort}
            onSort={(sort) => change({ sort })}
          />
          <tbody
            onClick={open}
            onKeyDown={(event) => (event.key === 'Enter' ? open(event) : moveInGrid(event))}
            onFocus={({ target }) => setTabStop(target.closest('tr')?.dataset['learner'] ?? null)}
          >
            {shown.map((row) => (
              <BoardRow
                key={row.id}
                row={row}
                layout={layout}
                href={`/cohorts/${cohort}/learners/${row.id}${query}`}
                nowMs={nowMs}
                tabbable={row.id === stop}
              />
            ))}
          </tbody>
        </table>
      </div>
      {found.length === 0 && (
        <p className="py-6 text-13 text-ink-3" role="status">
          {view.find.trim() === '' ? 'No learners to show.' : 'No learners match that name.'}
        </p>
      )}
      {shown.length < found.length && (
        <noscript>
          <a className="block py-3 text-13" href={`${query === '' ? '?' : `${query}&`}rows=all`}>
            Show all {found.length}
          </a>
        </noscript>
      )}
      <BoardLegend />
    </section>
  );
}

/** The same object until the course changes, so that a refresh redraws only changed rows. */
function useLayout(given: readonly BoardColumn[]): RowLayout {
  const json = JSON.stringify(given);
  return useMemo(() => {
    const columns = JSON.parse(json) as BoardColumn[];
    return { columns, needed: columns.filter(({ counts }) => counts).length, points: totalOf(columns) };
  }, [json]);
}

/** Whether all rows may render: the page has hydrated, the reader returns to one, or a browser without scripts has asked. */
function useAllRows(isReturn: boolean): boolean {
  const [all, setAll] = useState(useSearchParams().get('rows') === 'all' || isReturn);
  useEffect(() => startTransition(() => setAll(true)), []);
  return all;
}
