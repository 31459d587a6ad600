'use client';
/** People by requirements: each learner's standing, who is stuck, and on what. */
import { useRouter } from 'next/navigation';
import {
  type MouseEvent,
  startTransition,
  useDeferredValue,
  useEffect,
  useMemo,
  useRef,
  useState,
  useSyncExternalStore,
} from 'react';
import type { BoardDue, BoardRow as Row } from '../../../_server/cohort/board.ts';
import { isWriting } from '../../../_ui/shell/keys.ts';
import { isShortcut } from '../../../_ui/shell/shortcut.ts';
import { BoardFilters, BoardLegend } from './board-filters.tsx';
import { DuesLine, dueWords } from './board-dues.tsx';
import { BoardHead } from './board-head.tsx';
import { BoardRow } from './board-row.tsx';
import { countShown, queryOf, rowsOf } from './board-view.ts';
import { moveInGrid } from './grid-keys.ts';
import { useBoardView } from './use-board-view.ts';

/** The server renders this many rows, which is more than fit a window. The browser renders the rest. */
const firstRows = 60;

interface BoardProps {
  cohort: string;
  /** The rows as JSON, because React takes several times as long to serialise hundreds of objects. */
  rows: string;
  /** When the kata of each requirement, and each variant, is due. */
  dues: readonly (BoardDue | null)[];
  /** The cohort's time zone. */
  timeZone: string;
  /** The server's time. */
  nowMs: number;
}

export function Board({ cohort, rows: json, dues, timeZone, nowMs }: BoardProps) {
  const rows = useMemo(() => JSON.parse(json) as readonly Row[], [json]);
  const router = useRouter();
  const [view, change] = useBoardView();
  const field = useRef<HTMLInputElement>(null);
  const [tabStop, setTabStop] = useState<string | null>(null);
  const all = useAllRows();
  const ring = useNarrow();
  useSlash(field);

  // Typed text shows at once, and the hundreds of rows follow when they can.
  const shownView = useDeferredValue(view);
  const { columns } = shownView;
  const found = rowsOf(rows, shownView);
  const shown = all ? found : found.slice(0, firstRows);
  const stop = shown.some(({ id }) => id === tabStop) ? tabStop : shown[0]?.id;
  const query = queryOf(shownView);
  const open = ({ target, currentTarget }: MouseEvent | React.KeyboardEvent) => {
    const row = target instanceof Element && !target.closest('a, button, [role=tooltip]') && target.closest('tr');
    if (row && currentTarget.contains(row) && row.dataset['href']) router.push(row.dataset['href']);
  };
  return (
    <section className="board" data-columns={columns} aria-label="Progress towards the completion standard">
      <BoardFilters view={view} counts={countShown(rows, view.columns)} field={field} onChange={change} />
      <DuesLine dues={dues} columns={columns} />
      <table role="grid" className="ledger ledger-dense" aria-label="Learners">
        <BoardHead
          rows={rows}
          columns={columns}
          dues={dueWords(dues, timeZone, nowMs)}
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
              columns={columns}
              href={`/cohorts/${cohort}/learners/${row.id}${query}`}
              nowMs={nowMs}
              tabbable={row.id === stop}
              ring={ring}
            />
          ))}
        </tbody>
      </table>
      {found.length === 0 && (
        <p className="py-6 text-13 text-ink-3" role="status">
          {view.find.trim() === '' ? 'No learners to show.' : 'No learners match that name.'}
        </p>
      )}
      <BoardLegend columns={columns} />
    </section>
  );
}

/** Whether the page has hydrated, so that all rows may render. */
function useAllRows(): boolean {
  const [all, setAll] = useState(false);
  useEffect(() => startTransition(() => setAll(true)), []);
  return all;
}

const narrow = '(max-width: 900px)';

/** Whether the window may be a phone's. The server cannot know, so it assumes so. */
const useNarrow = (): boolean =>
  useSyncExternalStore(
    (onChange) => {
      const media = matchMedia(narrow);
      media.addEventListener('change', onChange);
      return () => media.removeEventListener('change', onChange);
    },
    () => matchMedia(narrow).matches,
    () => true,
  );

/** `/` goes to the search. */
function useSlash(field: React.RefObject<HTMLInputElement | null>): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (!isShortcut(event, '/') || isWriting(event.target)) return;
      event.preventDefault();
      field.current?.select();
    };
    document.addEventListener('keydown', onKey);
    return () => document.removeEventListener('keydown', onKey);
  }, [field]);
}
