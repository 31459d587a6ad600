/** Compares two lists of changes to points, so that an instructor need not read the second one whole. Pure. */
import type { ChangeGroup } from '#contract/teaching/point-changes.ts';

const linesOf = (groups: readonly ChangeGroup[]) =>
  groups.flatMap(({ title, from, to, learners }) =>
    learners.map(({ id, name }) => ({ id, name, change: `${id} ${title} ${from} ${to}` })),
  );

/** The names of the learners who have a change in `later` that `earlier` did not show. */
export function newlyAffected(earlier: readonly ChangeGroup[], later: readonly ChangeGroup[]): string[] {
  const shown = new Set(linesOf(earlier).map(({ change }) => change));
  const added = linesOf(later).filter(({ change }) => !shown.has(change));
  return [...new Map(added.map(({ id, name }) => [id, name])).values()];
}
