/** A cell's state as a glyph. Overdue work gets an exclamation mark, and work that was met late gets a clock's hands. */
import type { Lateness } from '#content/course/window.ts';
import type { RequirementState } from '#content/standing/standing.ts';
import { RequirementGlyph } from '#ui/standing/requirement-state.tsx';

export function CellGlyph({ state, lateness }: { state: RequirementState; lateness: Lateness }) {
  const metLate = state === 'met' && lateness === 'late';
  if (!metLate && lateness !== 'overdue') return <RequirementGlyph state={state} />;
  return (
    <svg className="glyph board-glyph" data-met={metLate || undefined} viewBox="0 0 14 14" aria-hidden="true">
      <circle cx={7} cy={7} r={5.25} />
      <path d={metLate ? 'M7 4v3.2l2 1.3' : 'M7 4.4v2.9M7 9.6h0'} />
    </svg>
  );
}
