/** The text of the cells on a cohort's board. Pure. */
import type { Lateness } from '#content/course/due.ts';
import type { BoardCell, BoardColumn } from '#server/board/board.ts';
import { clockText } from '#ui/attempt/countdown.ts';

const stateWords: Record<BoardCell['state'], string> = {
  met: 'met',
  'in-review': 'in review',
  partly: 'partly met',
  open: 'not met',
};

/** An optional variant is no requirement, so nobody meets it. */
export const stateWord = (state: BoardCell['state'], counts: boolean): string =>
  counts ? stateWords[state] : state === 'met' ? 'passed in time' : 'not passed in time';

const latenessWords: Record<Lateness, string> = {
  'not-late': '',
  overdue: 'overdue',
  late: 'submitted late',
  excused: 'lateness excused',
};

export interface CellWords {
  /** The fastest time, the progress, or the number of tries. Empty if nothing was done. */
  figure: string;
  /** In small print after the figure: its lateness, or else its tries, as "×3". */
  aside: string;
  /** The whole cell, for screen readers and as a tooltip. */
  spoken: string;
}

/** `counts`: its column is a requirement. */
export function cellWords(cell: BoardCell, counts = true): CellWords {
  const { state, have, need, bestMs, tries, pasted, lateness } = cell;
  const triesText = tries === 0 ? '' : `${tries} ${tries === 1 ? 'try' : 'tries'}`;
  // The kata's own work is done, and its points wait for the explanation.
  const unexplained = state !== 'met' && have >= need;
  const timed = have >= need && bestMs !== null;
  const progress = timed ? clockText(bestMs) : state === 'open' && have === 0 ? '' : `${have} of ${need}`;
  const spoken = [
    stateWord(state, counts),
    latenessWords[lateness],
    progress,
    triesText,
    pasted && progress !== '' ? 'pasted' : '',
    unexplained ? (state === 'in-review' ? 'explanation in review' : 'explanation missing') : '',
  ];
  const times = tries < 2 ? '' : `×${tries}`;
  const words = (figure: string, aside: string) => ({ figure, aside, spoken: spoken.filter(Boolean).join(', ') });
  // There is room for two things, and lateness goes before the tries.
  if (lateness === 'overdue') return words('overdue', tries === 1 ? '×1' : times);
  if (lateness === 'late') return words(timed ? progress : '', 'late');
  if (lateness === 'excused') return words('', 'excused');
  if (unexplained && state === 'partly') return words('to explain', '');
  return progress === '' ? words(triesText, '') : words(progress, times);
}

/** The title of the stage that the learner has reached. Null after a pass, and if it is not known. */
export const stageTitle = ({ stage }: BoardCell, { stages }: Pick<BoardColumn, 'stages'>): string | null =>
  typeof stage === 'number' ? stages[stage]! : null;

/** What a phone's line says in place of a cell. Its ring shows the requirements' states, but not the variants'. */
export function lineWords(
  cell: BoardCell,
  { title, set, stages }: Pick<BoardColumn, 'title' | 'set' | 'stages'>,
): string {
  const stage = stageTitle(cell, { stages });
  if (stage !== null) return `, ${title} at “${stage}”`;
  const { figure } = cellWords({ ...cell, lateness: 'not-late' });
  return set === 'variants' && figure !== '' ? `, ${title}: ${figure}` : '';
}

/** What a phone's line says of lateness: ", Clocks late, Raft overdue". */
export const lateWords = ({ lateness }: BoardCell, { title }: Pick<BoardColumn, 'title'>): string =>
  lateness === 'not-late' ? '' : `, ${title} ${lateness}`;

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
