/** Has an own kata's failures judged again by its newest version, and then shows and applies the results. */
import type { ChangeGroup } from '#contract/teaching/point-changes.ts';
import { counted } from '#contract/text/counted.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import { nameChanges } from '#domain/grade/name-changes.ts';
import { applyRegrade, previewRegrade, type RegradePreview } from '#domain/work/regrade/own-kata.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import { refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { done, manageKata, queueTask, type Managed, type NamedKata } from './manage.ts';
import type { ManagedKata } from './select-managed.ts';

const unfinished = (kata: string) => ({ where: { kata, kind: 'regrade', state: { not: 'done' } } }) as const;

/** It changes no verdict. */
export const startRegrade = (actor: Actor, named: NamedKata): Promise<Managed> =>
  manageKata(actor, named, async ({ transaction, row: { slug, version } }) => {
    if (version === null) return refused('This kata has passed no check yet, so there is nothing to regrade.');
    if (!(await transaction.kataTask.count(unfinished(slug))))
      await queueTask(transaction, { kata: slug, kind: 'regrade' });
    return done('The regrade has begun.');
  });

export interface RegradeState extends Omit<RegradePreview, 'points'> {
  /** Whose points would rise, and below it in how many grades an adjustment would stand instead. */
  moved: ChangeGroup[];
  adjusted: number;
}

/** It reads all the kata's failures, so call it only while no task makes the page refresh. */
export async function readRegradeState({ slug, cohort, regrade }: ManagedKata): Promise<RegradeState> {
  const { points, ...preview } = await previewRegrade(asCohort(cohort.id), slug, regrade?.id);
  const changes = points
    .filter(({ from, to }) => from !== to)
    .map((effect) => ({ ...effect, accountId: effect.learner.id }));
  const moved = await nameChanges(database(), cohort.id, changes);
  return { ...preview, moved, adjusted: points.length - changes.length };
}

export async function finishRegrade(actor: Actor, named: NamedKata): Promise<Managed> {
  const { cohort, kata } = named;
  const admitted = await manageKata(actor, named, async ({ transaction, about }) =>
    (await transaction.kataTask.count(unfinished(kata)))
      ? refused('A regrade is still running. Wait for its results.')
      : ({ kind: 'kata-regraded', detail: about } as const),
  );
  if (admitted.kind === 'refused') return admitted;

  // This takes learners' locks, so the cohort's must be free again.
  const { pass, settled, stages } = await applyRegrade(asCohort(cohort), kata, actor.id);
  await keepChange(database(), { ...admitted, by: actor.id, cohort });
  return done(`Replaced ${counted(pass + settled + stages, 'verdict')}.`);
}
