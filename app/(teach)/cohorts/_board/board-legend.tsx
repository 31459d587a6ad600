/** Explains the symbols in the board's cells. */
import { RequirementGlyph } from '#ui/standing/requirement-state.tsx';
import { stateWords } from './cell-words.ts';

const states = ['met', 'in-review', 'partly', 'open'] as const;

export const BoardLegend = () => (
  <p className="board-legend" aria-hidden="true">
    {states.map((state) => (
      <span key={state}>
        <RequirementGlyph state={state} />
        {stateWords[state]}
      </span>
    ))}
    <span>
      <b>5*</b> adjusted points
    </span>
  </p>
);
