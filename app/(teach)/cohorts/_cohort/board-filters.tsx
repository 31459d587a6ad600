/** The board's filters, its choice of columns, the name search, and the definition of "stuck". */
import { CircleHelp } from 'lucide-react';
import type { RefObject } from 'react';
import { stuckRules } from '../../../../content/trouble/stuck-words.ts';
import { smallIcon } from '../../../_ui/icon.ts';
import { RequirementGlyph } from '../../../_ui/standing/requirement-state.tsx';
import { Tip } from '../../../_ui/tip.tsx';
import { type BoardView, type ColumnSet, columnSets, type Show, shows } from './board-view.ts';
import { stateWord } from './cell-words.ts';

const showTitles: Record<Show, string> = {
  all: 'All',
  stuck: 'Stuck',
  late: 'Late',
  'at-work': 'Working',
  complete: 'Complete',
};

const setTitles: Record<ColumnSet, string> = { standard: 'Standard', variants: 'Variants' };

interface BoardFiltersProps {
  view: BoardView;
  counts: Record<Show, number>;
  field: RefObject<HTMLInputElement | null>;
  onChange: (part: Partial<BoardView>) => void;
}

export function BoardFilters({ view, counts, field, onChange }: BoardFiltersProps) {
  // In most cohorts nobody is late, and many have no dates.
  const isOffered = (show: Show) => show !== 'late' || counts.late > 0 || view.show === 'late';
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

/** Explains the symbols in the cells. */
export function BoardLegend({ columns }: { columns: ColumnSet }) {
  const states =
    columns === 'standard' ? (['met', 'in-review', 'partly', 'open'] as const) : (['met', 'open'] as const);
  return (
    <p className="board-legend" aria-hidden="true">
      {states.map((state) => (
        <span key={state}>
          <RequirementGlyph state={state} />
          {stateWord(state, columns)}
        </span>
      ))}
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
