/** When a cohort's katas are due, in the few words that a board has room for. */
import { placeOf } from '#contract/teaching/zones.ts';
import { shortDay, wallWords } from '#contract/text/wall-time.ts';
import type { BoardColumn, BoardDue } from '#server/board/board.ts';

interface DueWords {
  /** "12 Feb" */
  day: string;
  /** "Fri 12 Feb, 23:59 in New York" */
  whole: string;
}

export const dueWords = ({ wall }: BoardDue, timeZone: string, nowMs: number): DueWords => ({
  day: shortDay(wall),
  whole: `${wallWords(wall, new Date(nowMs).toISOString())} ${placeOf(timeZone)}`,
});

/** For phones, where the board has no header row. */
export function DuesLine({ columns }: { columns: readonly BoardColumn[] }) {
  const words = columns.flatMap(({ title, due }) => (due ? `${title} ${shortDay(due.wall)}` : []));
  return words.length > 0 && <p className="mb-1 text-12 text-ink-2 wide:hidden">Due: {words.join(', ')}</p>;
}
