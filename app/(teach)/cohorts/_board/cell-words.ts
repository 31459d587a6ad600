/** The text of the cells on a cohort's board. Pure. */
import type { Lateness } from '#content/course/window.ts';
import { missingWords } from '#content/course/missing-words.ts';
import type { RequirementState } from '#content/standing/standing.ts';
import { counted } from '#contract/text/counted.ts';
import { minuteMs } from '#contract/time-units.ts';
import type { BoardCell, BoardColumn } from '#server/summaries/board/board.ts';
import { clockText } from '#ui/attempt/countdown.ts';

export const stateWords: Record<RequirementState, string> = {
  met: 'met',
  'in-review': 'in review',
  partly: 'partly met',
  open: 'not met',
};

/** The state that its glyph shows. It follows the work, whatever points an instructor has set. */
export function shownState({ state, have, points, adjusted, missing }: BoardCell): RequirementState {
  if (state === 'met' || state === 'in-review') return state;
  const hasSome = have > 0 || (points > 0 && adjusted === 'no') || missing.includes('second-analysis');
  return state !== 'open' || hasSome ? 'partly' : 'open';
}

const latenessWords: Record<Lateness, string> = {
  'not-late': '',
  overdue: 'overdue',
  late: 'submitted late',
  excused: 'lateness excused',
};

const adjustedWords: Record<BoardCell['adjusted'], string> = {
  no: '',
  yes: 'adjusted',
  overtaken: 'adjusted, and the work now earns more',
};

/** For the states in which only a text or its review is missing. */
const lackWords: Partial<Record<BoardCell['state'], string>> = {
  'in-review': 'in review',
  returned: 'to revise',
  'no-sentence': 'no sentence',
};

/** A part is empty if the cell has nothing to say there. */
export interface CellWords {
  /** "7.5", or "7.5*" if an instructor has set them. */
  points: string;
  /** The fastest that counts. */
  time: string;
  /** "×3" after a time, and "3 tries" alone. */
  tries: string;
  /** Its lateness, and whether the work has overtaken an adjustment. */
  warning: string;
  /** The text or review that is missing, or else the stage. */
  note: string;
  /** The whole cell, for screen readers and as a tooltip. */
  spoken: string;
}

export function cellWords(cell: BoardCell, column: Pick<BoardColumn, 'points' | 'stages'>): CellWords {
  if (cell.exam) return examCellWords(cell, cell.exam, column.points);
  const { state, adjusted, missing, bestMs, tries, pasted, lateness } = cell;
  const shown = shownState(cell);
  const points = adjusted !== 'no' ? `${cell.points}*` : shown === 'open' ? '' : `${cell.points}`;
  const time = bestMs === null ? '' : clockText(bestMs);
  const triesText = tries === 0 ? '' : `${tries} ${tries === 1 ? 'try' : 'tries'}`;
  const stage = stageTitle(cell, column);
  const holds = state === 'open' && cell.stage === 'passed' && cell.have === 0;
  return {
    points,
    time,
    tries: time === '' ? triesText : tries < 2 ? '' : `×${tries}`,
    warning: listed(lateness !== 'not-late' && lateness, adjusted === 'overtaken' && 'now earns more'),
    note: lackWords[state] ?? stage ?? (holds ? 'All stages hold' : ''),
    spoken: listed(
      stateWords[shown],
      points && `${cell.points} of ${counted(column.points, 'point')}`,
      adjustedWords[adjusted],
      latenessWords[lateness],
      time,
      triesText,
      pasted && 'pasted',
      stage !== null && `at stage ${stage}`,
      holds && 'all stages hold',
      shown !== 'open' && missing.length > 0 && `needs ${missingWords(missing)}`,
    ),
  };
}

function examCellWords(
  { points, adjusted }: BoardCell,
  { words, hasPoints }: NonNullable<BoardCell['exam']>,
  outOf: number,
): CellWords {
  return {
    points: hasPoints ? `${points}${adjusted === 'no' ? '' : '*'}` : '',
    time: '',
    tries: '',
    warning: listed(adjusted === 'overtaken' && 'now earns more'),
    note: words,
    spoken: listed(`exam: ${words}`, hasPoints && `${points} of ${counted(outOf, 'point')}`, adjustedWords[adjusted]),
  };
}

const listed = (...parts: (string | false)[]): string => parts.filter(Boolean).join(', ');

/** The title of the stage that the learner has reached. Null after a pass, and if it is not known. */
export const stageTitle = ({ stage }: BoardCell, { stages }: Pick<BoardColumn, 'stages'>): string | null =>
  typeof stage === 'number' ? stages[stage]! : null;

/** "now", "12 min", "3 h", "9 d". Empty for a learner who has not started. */
export function agoText(seenMs: number | null, nowMs: number): string {
  if (seenMs === null) return '';
  const minutes = Math.floor((nowMs - seenMs) / minuteMs);
  if (minutes < 2) return 'now';
  if (minutes < 60) return `${minutes} min`;
  const hours = Math.floor(minutes / 60);
  return hours < 24 ? `${hours} h` : `${Math.floor(hours / 24)} d`;
}
