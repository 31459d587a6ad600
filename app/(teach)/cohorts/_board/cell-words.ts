/** The text of the cells on a cohort's board. Pure. */
import { notStarted } from '#content/course/exam-words.ts';
import type { Lateness } from '#content/course/window.ts';
import { missingWords } from '#content/standing/missing-words.ts';
import type { RequirementState } from '#content/standing/standing.ts';
import { counted } from '#contract/text/counted.ts';
import { minuteMs } from '#contract/time-units.ts';
import type { BoardCell, BoardColumn } from '#server/summaries/board/board.ts';

export const stateWords: Record<RequirementState, string> = {
  met: 'met',
  'in-review': 'in review',
  partly: 'partly met',
  open: 'not met',
};

/** The state that its glyph shows. Adjusted points never make it `met`. */
function glyphOf({ state, points, missing, exam }: BoardCell): RequirementState {
  if (state === 'met' || state === 'in-review') return state;
  const hasBegun = !exam && !missing.includes('pass') && !missing.includes('analyses');
  return state !== 'open' || hasBegun || points > 0 ? 'partly' : 'open';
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

const outsideWords = {
  early: { word: 'too early', spoken: 'started before it opened' },
  'after-close': { word: 'too late', spoken: 'submitted after it closed' },
};

interface CellWords {
  glyph: RequirementState;
  /** "7.5", or "7.5*" if an instructor has set them. Empty while a 0 would only mean "not yet". */
  points: string;
  /** The one thing that the glyph does not say and that matters most. It may be empty. */
  word: string;
  warns: boolean;
  /** The whole cell, for screen readers and as a tooltip. */
  spoken: string;
}

export function cellWords(cell: BoardCell, column: Pick<BoardColumn, 'points'>): CellWords {
  const { adjusted, missing, lateness, outside, exam } = cell;
  const glyph = glyphOf(cell);
  const hasPoints = exam?.hasPoints ?? (glyph !== 'open' || adjusted !== 'no' || lateness === 'overdue');
  return {
    glyph,
    points: hasPoints ? `${cell.points}${adjusted === 'no' ? '' : '*'}` : '',
    word: wordOf(cell),
    warns: adjusted === 'overtaken' || outside !== undefined || lateness === 'late' || lateness === 'overdue',
    spoken: listed(
      exam ? `exam: ${exam.words}` : stateWords[glyph],
      hasPoints && `${cell.points} of ${counted(column.points, 'point')}`,
      adjustedWords[adjusted],
      latenessWords[lateness],
      outside !== undefined && outsideWords[outside].spoken,
      glyph !== 'open' && missing.length > 0 && `needs ${missingWords(cell)}`,
    ),
  };
}

function wordOf({ state, adjusted, lateness, outside, exam }: BoardCell): string {
  if (adjusted === 'overtaken') return 'now earns more';
  if (exam) return exam.words === notStarted ? '' : exam.words;
  if (outside) return outsideWords[outside].word;
  return lackWords[state] ?? (lateness === 'not-late' ? '' : lateness);
}

const listed = (...parts: (string | false)[]): string => parts.filter(Boolean).join(', ');

/** "now", "12 min", "3 h", "9 d". Empty for a learner who has not started. */
export function agoText(seenMs: number | null, nowMs: number): string {
  if (seenMs === null) return '';
  const minutes = Math.floor((nowMs - seenMs) / minuteMs);
  if (minutes < 2) return 'now';
  if (minutes < 60) return `${minutes} min`;
  const hours = Math.floor(minutes / 60);
  return hours < 24 ? `${hours} h` : `${Math.floor(hours / 24)} d`;
}
