/** The three marks for a rubric line, and the order in which lines are marked. Pure. */
import type { Mark, Marks, Rubric } from '#content/prose/rubric.ts';

/** In the order of the keys 1, 2 and 3. */
export const markOrder: readonly Mark[] = ['met', 'partly', 'missing'];
export const markNames: Readonly<Record<Mark, string>> = { met: 'Met', partly: 'Partly', missing: 'Missing' };

export const markedCount = ({ lines }: Rubric, marks: Marks): number =>
  lines.filter(({ id }) => marks[id] !== undefined).length;

/**
 * The next unmarked line after `line`, wrapping around. If all are marked, it is the following line, stopping at the
 * last.
 */
export function nextLine({ lines }: Rubric, marks: Marks, line: string): string {
  const at = lines.findIndex(({ id }) => id === line);
  const after = [...lines.slice(at + 1), ...lines.slice(0, Math.max(0, at))];
  return (after.find(({ id }) => marks[id] === undefined) ?? lines[at + 1] ?? lines[at])?.id ?? line;
}
