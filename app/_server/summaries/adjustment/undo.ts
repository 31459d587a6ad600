/** Takes adjustments back, and the excuses of earlier versions. A repeat succeeds, and changes and logs nothing. */
import { z } from 'zod';
import { findKata } from '#content/catalogue.ts';
import { learnersMax } from '#contract/teaching/adjustment.ts';
import { grouped } from '#contract/text/counted.ts';
import { keepChange, keepChanges, type NewChange } from '#domain/change/keep-change.ts';
import type { CohortDone } from '#server/cohorts/cohort/cohorts.ts';
import { database } from '#server/database.ts';
import { missing } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { holdGrades, notSet } from './hold-grades.ts';
import { adjustmentsIn, gradeIn, readLearners, typedDueIn } from './read-learners.ts';

const ofKata = z.object({
  cohort: z.uuid(missing.cohort),
  kata: z.string(missing.kata).refine((slug) => findKata(slug) !== undefined, missing.kata),
});

export const undoSchema = ofKata.extend({
  adjustments: z
    .array(z.uuid('Adjustment not found.'))
    .max(learnersMax, `Undo at most ${grouped(learnersMax)} adjustments at a time.`),
});

/** Names rows by their ids, so it never takes back what a colleague has saved since. */
export async function undo(actor: Actor, given: z.infer<typeof undoSchema>): Promise<CohortDone> {
  const { cohort: cohortId, kata } = given;
  const where = { cohortId, kata, id: { in: given.adjustments } };
  const rows = await database().adjustment.findMany({ where, select: { id: true, accountId: true } });
  const accountIds = rows.map(({ accountId }) => accountId);
  return holdGrades(actor, cohortId, accountIds, async (transaction) => {
    const before = await readLearners(transaction, cohortId, accountIds);
    const set = before.course.katas.find((one) => one.kata === kata);
    if (set === undefined) return notSet;
    const undone = rows.flatMap(({ id, accountId }) => {
      const learner = before.learners.get(accountId);
      const adjustment = learner && adjustmentsIn(learner, set).find((one) => one.id === id);
      return adjustment ? { ...adjustment, learner } : [];
    });
    await transaction.adjustment.deleteMany({ where: { id: { in: undone.map(({ id }) => id) } } });

    const after = await readLearners(transaction, cohortId, accountIds);
    const changes = undone.map(({ learner: was, points, due, reason }): NewChange => {
      const is = after.learners.get(was.id)!;
      const from = gradeIn(was, set);
      const to = gradeIn(is, set);
      const detail = {
        kata,
        points: points !== null && from && to ? { from: from.points, to: to.points } : null,
        due: due === null ? null : { from: typedDueIn(was, set), to: typedDueIn(is, set) },
        reason,
      };
      return { kind: 'adjustment-undone', detail, by: actor.id, cohort: cohortId, about: was.id };
    });
    await keepChanges(transaction, changes);
    return { kind: 'done' };
  });
}

export const excuseSchema = ofKata.extend({ account: z.uuid('Learner not found.') });

export const withdrawExcuse = (
  actor: Actor,
  { cohort, kata, account }: z.infer<typeof excuseSchema>,
): Promise<CohortDone> =>
  holdGrades(actor, cohort, [account], async (transaction) => {
    const { count } = await transaction.excuse.deleteMany({ where: { cohortId: cohort, accountId: account, kata } });
    if (count > 0)
      await keepChange(transaction, {
        kind: 'excuse-withdrawn',
        detail: { kata },
        by: actor.id,
        cohort,
        about: account,
      });
    return { kind: 'done' };
  });
