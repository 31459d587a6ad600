/** Takes adjustments back, and the excuses of earlier versions. A repeat succeeds, and changes and logs nothing. */
import { z } from 'zod';
import type { Assignment } from '#content/course/course.ts';
import { learnersMax } from '#contract/teaching/adjustment.ts';
import { assignmentKeySchema } from '#contract/teaching/assignment-key.ts';
import { wallAt } from '#contract/teaching/moment-of.ts';
import { grouped } from '#contract/text/counted.ts';
import { keepChange, keepChanges, type NewChange } from '#domain/change/keep-change.ts';
import type { CohortDone } from '#server/cohorts/cohort/cohorts.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { holdGrades } from './hold-grades.ts';
import { adjustmentsIn, gradeIn, readLearners, type Learner } from './read-learners.ts';

export const undoSchema = assignmentKeySchema.extend({
  adjustments: z
    .array(z.uuid('Adjustment not found.'))
    .max(learnersMax, `Undo at most ${grouped(learnersMax)} adjustments at a time.`),
});

/** Names rows by their ids, so it never takes back what a colleague has saved since. */
export async function undo(actor: Actor, given: z.infer<typeof undoSchema>): Promise<CohortDone> {
  const { cohort: cohortId } = given;
  const where = { cohortId, assignment: given.assignment, id: { in: given.adjustments } };
  const rows = await database().adjustment.findMany({ where, select: { id: true, accountId: true } });
  const accountIds = rows.map(({ accountId }) => accountId);
  return holdGrades(actor, given, accountIds, async ({ transaction, course, assignment }) => {
    const before = await readLearners(transaction, cohortId, course, accountIds);
    const undone = rows.flatMap(({ id, accountId }) => {
      const learner = before.get(accountId);
      const adjustment = learner && adjustmentsIn(learner, assignment).find((one) => one.id === id);
      return adjustment ? { ...adjustment, learner } : [];
    });
    await transaction.adjustment.deleteMany({ where: { id: { in: undone.map(({ id }) => id) } } });

    const after = await readLearners(transaction, cohortId, course, accountIds);
    const { zone } = course;
    const changes = undone.map(({ learner: was, points, dueMs, reason }): NewChange => {
      const is = after.get(was.id)!;
      const from = gradeIn(was, assignment);
      const to = gradeIn(is, assignment);
      const detail = {
        kata: assignment.kata,
        title: assignment.title,
        points: points !== null && from && to ? { from: from.points, to: to.points } : null,
        due: dueMs === null ? null : { from: typedDueIn(was, assignment, zone), to: typedDueIn(is, assignment, zone) },
        reason,
      };
      return { kind: 'adjustment-undone', detail, by: actor.id, cohort: cohortId, about: was.id };
    });
    await keepChanges(transaction, changes);
    return { kind: 'done' };
  });
}

/** The due time as an instructor typed it, without the learner's extra minutes. */
function typedDueIn({ windows }: Learner, { id, due }: Assignment, zone: string): string | null {
  const other = windows.find(({ assignment, dueMs }) => assignment === id && dueMs !== null);
  return other ? wallAt(other.dueMs!, zone) : due;
}

export const excuseSchema = assignmentKeySchema.extend({ account: z.uuid('Learner not found.') });

export const withdrawExcuse = (actor: Actor, given: z.infer<typeof excuseSchema>): Promise<CohortDone> =>
  holdGrades(actor, given, [given.account], async ({ transaction, assignment }) => {
    const { cohort, account } = given;
    const { count } = await transaction.excuse.deleteMany({
      where: { cohortId: cohort, accountId: account, assignment: assignment.id },
    });
    const detail = { kata: assignment.kata, title: assignment.title };
    if (count > 0)
      await keepChange(transaction, { kind: 'excuse-withdrawn', detail, by: actor.id, cohort, about: account });
    return { kind: 'done' };
  });
