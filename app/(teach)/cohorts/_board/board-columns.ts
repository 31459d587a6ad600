/** How wide the board's columns are, and which of them it opens at. Pure. */
import { isPast } from '#content/course/window.ts';
import type { BoardColumn } from '#server/summaries/board/board.ts';

type Column = Pick<BoardColumn, 'title' | 'due'>;

/** The narrowest holds "exam 28 May". A word that is too long for the widest ends in an ellipsis. */
const widthRemMin = 5.25;
const widthRemMax = 12;
/** A title of many words gets at most this, and its last line may end in an ellipsis. */
const wrappedRemMax = 9;
/** For the padding and the arrow of a sorted column. */
const besideRem = 1.4;
/** A title has three lines, but wrapping leaves part of each empty. */
const filledLines = 2.3;

const letterRem = (letter: string): number => {
  if (/[ijlft.,:;'’ ]/.test(letter)) return 0.29;
  if (/[mwMW@%]|[^\p{ASCII}\p{Script=Latin}]/u.test(letter)) return 0.8;
  return /\p{Lu}/u.test(letter) ? 0.59 : 0.49;
};

const textRem = (text: string): number => Array.from(text).reduce((sum, letter) => sum + letterRem(letter), 0);

/**
 * Enough for the title's longest word, by a generous estimate. If the browser sized the columns, it would measure
 * thousands of cells, and move the columns when more rows or the font arrive.
 */
export function widthRem({ title }: Column): number {
  const word = Math.max(...title.split(' ').map(textRem)) + besideRem;
  const wrapped = Math.min(textRem(title) / filledLines + besideRem, wrappedRemMax);
  return Math.min(Math.ceil(4 * Math.max(widthRemMin, word, wrapped)) / 4, widthRemMax);
}

export const totalRem = (columns: readonly Column[]): number => columns.reduce((sum, one) => sum + widthRem(one), 0);

/** Five short titles fit beside the names in every window. */
const roomyRemMax = 29;

/** Whether the assignments need a wider page, and scroll sideways if that is not enough. */
export const isCrowded = (columns: readonly Column[]): boolean => totalRem(columns) > roomyRemMax;

/** There are several if they are due at the same time. An exam counts until it closes. */
export function dueNext<One extends Column>(columns: readonly One[], nowMs: number): One[] {
  const ahead = columns.filter(({ due }) => due !== null && !isPast(due.atMs, nowMs));
  const firstMs = Math.min(...ahead.map(({ due }) => due!.atMs));
  return ahead.filter(({ due }) => due!.atMs === firstMs);
}

/** The narrowest window above a phone's shows this much, and the widest column after it. */
const leadRemMax = 24;

/**
 * How far the board is scrolled when it opens. A phone begins with the column that is due next, or after the term with
 * the last that was due. A wider window begins some whole columns earlier, because those hold the latest results.
 */
export function arrivalRem(columns: readonly Column[], nowMs: number): { phone: number; wide: number } {
  const column = dueNext(columns, nowMs)[0] ?? columns.findLast(({ due }) => due !== null);
  const lead = columns.slice(0, column ? columns.indexOf(column) : 0);
  const phone = totalRem(lead);
  while (totalRem(lead) > leadRemMax) lead.shift();
  return { phone, wide: phone - totalRem(lead) };
}
