/** Our katas in folders, as starts for a cohort's own. A folder holds solutions, so it is closed whenever those are. */
import type { Kata } from '#content/kata-definition/kata.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { selectManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { packCopy } from '#server/cohorts/kata/select-folder.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectSolutionAccess } from './access.ts';
import { onceAsked } from './policy.ts';

/** Managing a cohort is not enough, because its instructor may be a learner in another that sets the kata. */
export async function listCopyableKatas(actor: Actor): Promise<Kata[]> {
  const accessTo = await selectSolutionAccess(actor);
  return publicKatas.all.filter(({ slug, inFolder }) => inFolder && onceAsked(accessTo(slug)).kind === 'shown');
}

/** `slug` may be any string. Null unless the actor manages the cohort, and may copy that kata. */
export async function selectOptionalCopy(actor: Actor, cohortId: string, slug: string) {
  if ((await selectManagedCohort(actor, cohortId)) === null) return null;
  const copyable = await listCopyableKatas(actor);
  return copyable.some((kata) => kata.slug === slug) ? packCopy(slug) : null;
}
