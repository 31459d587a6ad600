/** Shortens lists of nodes' ids, which a scene of 25 nodes would make longer than the sentence around them. */
import { nodesMax } from '#contract/folder/limits.ts';

/** `0–4`, `6`, `8–24`. A list that a small cluster could have stays as it is. */
export function inRanges(ids: readonly number[]): string[] {
  if (ids.length <= nodesMax.drawn) return ids.map(String);
  const runs: number[][] = [];
  for (const id of ids.toSorted((one, other) => one - other)) {
    const run = runs.at(-1);
    if (run?.at(-1) === id - 1) run.push(id);
    else runs.push([id]);
  }
  return runs.flatMap((run) => (run.length > 2 ? [`${run[0]}–${run.at(-1)}`] : run.map(String)));
}
