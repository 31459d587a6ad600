/** What rests on an own kata, and what regrading it would do. Checks no policy: the kata is a manager's. */
import type { ChangeGroup } from '#contract/teaching/point-changes.ts';
import { nameChanges } from '#domain/grade/name-changes.ts';
import { countUnjudged, listFailuresLeft, previewRegrade, type RegradePreview } from '#domain/regrade/own-kata.ts';
import { database } from '#server/database.ts';
import type { ManagedKata } from './select-managed.ts';

export interface KataUse {
  isSet: boolean;
  /** Whether anybody has an attempt at it or an adjusted grade, which keeps it from deletion. */
  hasWork: boolean;
}

export async function readKataUse({ slug, cohort, version }: ManagedKata): Promise<KataUse> {
  if (version === null) return { isSet: false, hasWork: false };
  const [use] = await database().$queryRaw<KataUse[]>`
    select exists (select from "Assignment" where "cohortId" = ${cohort.id}::uuid and kata = ${slug} and "isSet") as "isSet",
      exists (select from "Attempt" where kata = ${slug})
        or exists (select from "Adjustment" where "cohortId" = ${cohort.id}::uuid and starts_with(kata, ${slug})) as "hasWork"`;
  return use!;
}

export interface RegradeState extends Pick<RegradePreview, 'counts'> {
  /** How many submissions a new regrade would judge, without those that the workers retry anyway. */
  left: number;
  /** How many got an internal error in the last one. */
  unjudged: number;
  /** Whose points would rise, and below it in how many grades an adjustment would stand instead. */
  moved: ChangeGroup[];
  adjusted: number;
}

/** It reads all the kata's failures, so call it only while no task makes the page refresh. */
export async function readRegradeState({ slug, cohort, regrade }: ManagedKata): Promise<RegradeState> {
  const [left, unjudged, { counts, points }] = await Promise.all([
    listFailuresLeft(database(), slug, 'next'),
    regrade ? countUnjudged(database(), regrade.id) : 0,
    previewRegrade(database(), slug),
  ]);
  const own = points.filter((effect) => effect.cohort.id === cohort.id);
  const changes = own
    .filter(({ from, to }) => from !== to)
    .map((effect) => ({ ...effect, accountId: effect.learner.id }));
  const moved = await nameChanges(database(), cohort.id, changes);
  return {
    counts,
    left: left.filter(({ isRetried }) => !isRetried).length,
    unjudged,
    moved,
    adjusted: own.length - changes.length,
  };
}
