/** The board's filters, its choice of a section, the name search, and the signs that someone needs help. */
import { CircleHelp } from 'lucide-react';
import type { RefObject } from 'react';
import { stuckRules } from '#content/trouble/stuck-words.ts';
import { Tip } from '#ui/controls/tip.tsx';
import { smallIcon } from '#ui/signs/icon.ts';
import { SectionSelect } from '#ui/controls/select.tsx';
import { FindField } from '../_forms/find-field.tsx';
import { shows, type BoardView, type Show } from './board-view.ts';

const showTitles: Record<Show, string> = {
  all: 'All',
  stuck: 'Need help',
  late: 'Late',
  'at-work': 'Working',
  'not-started': 'Not started',
  complete: 'Complete',
};

interface BoardFiltersProps {
  sections: readonly string[];
  view: BoardView;
  counts: Record<Show, number>;
  field: RefObject<HTMLInputElement | null>;
  onChange: (part: Partial<BoardView>) => void;
}

export function BoardFilters({ sections, view, counts, field, onChange }: BoardFiltersProps) {
  // In most cohorts nobody is late. "Who needs you" links to those who have not started.
  const isOffered = (show: Show) => view.show === show || (show === 'late' ? counts.late > 0 : show !== 'not-started');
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
        aria-label="Who needs help"
        tip={
          <>
            A learner needs help if any of these apply:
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
      <SectionSelect
        box="board-section"
        sections={sections}
        value={sections.includes(view.section) ? view.section : ''}
        onChoose={(section) => onChange({ section })}
      />
      <FindField
        ref={field}
        label="Find a learner"
        className="board-find"
        aria-keyshortcuts="/"
        value={view.find}
        onType={(find) => onChange({ find })}
      />
    </div>
  );
}
