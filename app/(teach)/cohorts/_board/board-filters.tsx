/** The board's filters, its choice of columns, the name search, and the definition of "stuck". */
import { CircleHelp } from 'lucide-react';
import type { RefObject } from 'react';
import { stuckRules } from '#content/trouble/stuck-words.ts';
import type { BoardTable, ColumnSet } from '#server/board/board.ts';
import { Tip } from '#ui/controls/tip.tsx';
import { smallIcon } from '#ui/signs/icon.ts';
import { columnSets, shows, type BoardView, type Show } from './board-view.ts';

const showTitles: Record<Show, string> = {
  all: 'All',
  stuck: 'Stuck',
  late: 'Late',
  'at-work': 'Working',
  'not-started': 'Not started',
  complete: 'Complete',
};

interface BoardFiltersProps {
  table: BoardTable;
  view: BoardView;
  counts: Record<Show, number>;
  field: RefObject<HTMLInputElement | null>;
  onChange: (part: Partial<BoardView>) => void;
}

export function BoardFilters({ table, view, counts, field, onChange }: BoardFiltersProps) {
  // In most cohorts nobody is late. "Who needs you" links to those who have not started.
  const isOffered = (show: Show) => view.show === show || (show === 'late' ? counts.late > 0 : show !== 'not-started');
  const setTitles: Record<ColumnSet, string> = {
    standard: table.isStandard ? 'Standard' : 'Katas',
    variants: 'Variants',
  };
  return (
    <div className="board-filters">
      <span role="group" aria-label="Show" className="segmented">
        {shows.filter(isOffered).map((show) => (
          <button key={show} type="button" aria-pressed={view.show === show} onClick={() => onChange({ show })}>
            {showTitles[show]} {counts[show]}
          </button>
        ))}
      </span>
      <Tip
        side="right"
        className="btn btn-ghost btn-square"
        aria-label="What counts as stuck"
        tip={
          <>
            A learner is stuck if any of these apply:
            {stuckRules.map((rule) => (
              <span key={rule} className="block">
                – {rule}
              </span>
            ))}
          </>
        }
      >
        <CircleHelp {...smallIcon} />
      </Tip>
      {table.columns.some(({ set }) => set === 'variants') && (
        <span role="group" aria-label="Columns" className="segmented board-columns">
          {columnSets.map((columns) => (
            <button
              key={columns}
              type="button"
              aria-pressed={view.columns === columns}
              onClick={() => onChange({ columns })}
            >
              {setTitles[columns]}
            </button>
          ))}
        </span>
      )}
      <input
        ref={field}
        type="search"
        className="input board-find"
        aria-label="Find a learner"
        aria-keyshortcuts="/"
        placeholder="Find a learner"
        autoComplete="off"
        maxLength={100}
        value={view.find}
        onChange={({ target }) => onChange({ find: target.value })}
      />
    </div>
  );
}
