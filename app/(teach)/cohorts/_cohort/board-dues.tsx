/** When a cohort's katas are due, in the few words that a board has room for. */
import type { BoardDue } from '../../../_server/cohort/board.ts';
import { shortDay, wallWords } from '../../../../records/cohort/wall-time.ts';
import { placeOf } from '../../../_server/assignment/zones.ts';
import { columnsIn, type ColumnSet } from './board-view.ts';

export interface DueWords {
  /** "12 Feb" */
  day: string;
  /** "Fri 12 Feb, 23:59 in New York" */
  whole: string;
}

export const dueWords = (dues: readonly (BoardDue | null)[], timeZone: string, nowMs: number): (DueWords | null)[] =>
  dues.map(
    (due) =>
      due && {
        day: shortDay(due.wall),
        whole: `${wallWords(due.wall, new Date(nowMs).toISOString())} ${placeOf(timeZone)}`,
      },
  );

/** For phones, where the board has no header row. */
export function DuesLine({ dues, columns }: { dues: readonly (BoardDue | null)[]; columns: ColumnSet }) {
  const words = columnsIn(columns).flatMap(({ title, index }) =>
    dues[index] ? `${title} ${shortDay(dues[index].wall)}` : [],
  );
  return words.length > 0 && <p className="mb-1 text-12 text-ink-2 wide:hidden">Due: {words.join(', ')}</p>;
}
