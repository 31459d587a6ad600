/** The text of the cells on a cohort's board. Pure. */
import type { BoardCell } from '../../../_server/cohort/board.ts';
import { clockText } from '../../../_ui/attempt/countdown.ts';
import type { ColumnSet, WorkColumn } from './board-view.ts';

const stateWords: Record<BoardCell['state'], string> = {
  met: 'met',
  'in-review': 'in review',
  partly: 'partly met',
  open: 'not met',
};

/** A variant is no requirement, so nobody meets it. */
export const stateWord = (state: BoardCell['state'], set: ColumnSet): string =>
  set === 'standard' ? stateWords[state] : state === 'met' ? 'passed in time' : 'not passed in time';

export interface CellWords {
  /** The fastest time, the progress, the stages that hold, or the number of tries. Empty if nothing was done. */
  figure: string;
  /** In small print after the figure: "stages" if it counts those, or else the tries that it does not show, as "×3". */
  aside: string;
  /** The whole cell, for screen readers. */
  spoken: string;
}

/** `late`: the kata is past due and not finished. */
export function cellWords(
  { state, have, need, bestMs, tries, stages, pasted }: BoardCell,
  late = false,
  set: ColumnSet = 'standard',
): CellWords {
  const amount = `${have} of ${need}`;
  const triesText = tries === 0 ? '' : `${tries} ${tries === 1 ? 'try' : 'tries'}`;
  // There is room for the stages or for "late".
  if (state === 'open' && stages !== null && !late)
    return { figure: stages, aside: 'stages', spoken: `${stateWord(state, set)}, ${stages} stages, ${triesText}` };
  const figure =
    state === 'met' && bestMs !== null ? clockText(bestMs) : state === 'open' && have === 0 ? triesText : amount;
  const spoken = [
    stateWord(state, set),
    late ? 'late' : '',
    figure === triesText ? '' : figure,
    triesText,
    pasted && figure !== triesText ? 'pasted' : '',
  ];
  return {
    figure,
    // There is room for one of the two.
    aside: late || figure === triesText || tries < 2 ? '' : `×${tries}`,
    spoken: spoken.filter(Boolean).join(', '),
  };
}

/** What a phone's line says in place of a cell. Its ring shows the requirements' states, but not the variants'. */
export function lineWords(cell: BoardCell, { title, set }: WorkColumn): string {
  if (cell.state === 'open' && cell.stages !== null) return `, ${title} at ${cell.stages} stages`;
  const { figure } = cellWords(cell);
  return set === 'variants' && figure !== '' ? `, ${title}: ${figure}` : '';
}

const minuteMs = 60_000;

/** "now", "12 min", "3 h", "9 d". Empty for a learner who has not started. */
export function agoText(seenMs: number | null, nowMs: number): string {
  if (seenMs === null) return '';
  const minutes = Math.floor((nowMs - seenMs) / minuteMs);
  if (minutes < 2) return 'now';
  if (minutes < 60) return `${minutes} min`;
  const hours = Math.floor(minutes / 60);
  return hours < 24 ? `${hours} h` : `${Math.floor(hours / 24)} d`;
}
