/** Adjusts grades, and takes back adjustments and earlier versions' excuses. A repeat succeeds, and changes nothing. */
import { z } from 'zod';
import type { Assignment } from '#content/course/course.ts';
import { fractionEarned } from '#content/course/credit.ts';
import type { Grade } from '#content/course/grade.ts';
import { learnersMax, misfitOf, type NewAdjustment } from '#contract/teaching/adjustment.ts';
import { assignmentKeySchema, type AssignmentKey } from '#contract/teaching/assignment-key.ts';
import { wallAt } from '#contract/teaching/moment-of.ts';
import { counted, grouped } from '#contract/text/counted.ts';
import { uuids } from '#domain/bulk-sql.ts';
import { keepChange, keepChanges, type NewChange } from '#domain/change/keep-change.ts';
import { now } from '#domain/clock.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { holdAssignment, type HeldAssignment } from '#server/cohorts/assignment/hold-assignment.ts';
import type { CohortDone } from '#server/cohorts/cohort/cohorts.ts';
import { selectManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { database } from '#server/database.ts';
import { missing, refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { adjustmentMark, adjustmentsIn, gradeIn, isAdjustable, readLearners, type Learner } from './read-learners.ts';

/** Sets the points of all of the learners, or exempts them all. Refuses if the dialog showed outdated figures. */
export function adjust(actor: Actor, given: NewAdjustment): Promise<CohortDone> {
  const ids = given.learners.map(({ id }) => id);
  return holdGrades(actor, given, ids, async ({ transaction, course, assignment }) => {
    const misfit = misfitOf(given, assignment.points);
    if (misfit) return refused(misfit.message);

    const learners = await readLearners(transaction, given.cohort, course, ids);
    const chosen = ids.flatMap((id) => learners.get(id) ?? []).filter(isAdjustable);
    if (chosen.length < ids.length)
      return refused('Nothing was saved. A learner you chose is no longer in this cohort.');
    const ungraded = chosen.filter((learner) => gradeIn(learner, assignment) === null);
    if (ungraded.length > 0)
      return refused(`Only learners who share their work have grades. Leave out ${named(ungraded)}.`);

    const changed = chosen.filter((learner, index) => {
      const seen = given.learners[index]!;
      return seen.mark !== adjustmentMark(learner, assignment) || seen.points !== gradeIn(learner, assignment)!.points;
    });
    if (changed.length === 0) await write(transaction, actor, given, assignment, chosen);
    else if (!chosen.every((learner) => hasAlready(learner, assignment, given)))
      return refused(
        `Nothing was saved. The points have just changed for ${named(changed)}. Check them, then save again.`,
      );
    return { kind: 'done' };
  });
}

/** "Ada", or "Ada and 2 others". */
const named = ([first, ...rest]: readonly Learner[]): string =>
  rest.length === 0 ? first!.name : `${first!.name} and ${counted(rest.length, 'other')}`;

function hasAlready(learner: Learner, assignment: Assignment, { points, reason }: NewAdjustment): boolean {
  const latest = adjustmentsIn(learner, assignment).at(-1);
  return latest?.points === points && latest.exempt === (points === null) && latest.reason === reason;
}

async function write(
  transaction: Prisma.TransactionClient,
  actor: Actor,
  { cohort: cohortId, points, reason }: NewAdjustment,
  assignment: Assignment,
  chosen: readonly Learner[],
): Promise<void> {
  const { id, kata, title, points: outOf } = assignment;
  const createdAt = await nextMoment(transaction, cohortId);
  const exempt = points === null;
  const common = { cohortId, assignment: id, points, outOf: exempt ? null : outOf, exempt, reason, createdAt };
  await transaction.adjustment.createMany({
    data: chosen.map((learner) => ({
      ...common,
      accountId: learner.id,
      fraction: fractionNow(gradeIn(learner, assignment)!),
    })),
  });
  const changes = chosen.map((learner): NewChange => {
    const from = gradeIn(learner, assignment)!.points;
    const detail = {
      kata,
      title,
      due: null,
      reason,
      ...(exempt ? { points, exempt } : { points: { from, to: points } }),
    };
    return { kind: 'grade-adjusted', detail, by: actor.id, cohort: cohortId, about: learner.id };
  });
  await keepChanges(transaction, changes);
}

/** A percentage for late work lowers what the work earns, but not its shares. */
const fractionNow = (grade: Grade): number => (grade.late?.gained ? grade.earned / grade.outOf : fractionEarned(grade));

/**
 * Later than all of the cohort's adjustments, even if another site's clock is ahead. The last one saved therefore
 * counts, and rows with the same moment were saved together.
 */
async function nextMoment(transaction: Prisma.TransactionClient, cohortId: string): Promise<Date> {
  const { _max: latest } = await transaction.adjustment.aggregate({ where: { cohortId }, _max: { createdAt: true } });
  return new Date(Math.max(now().getTime(), (latest.createdAt?.getTime() ?? 0) + 1));
}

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
    const changes = undone.map(({ learner: was, points, exempt, dueMs, reason }): NewChange => {
      const is = after.get(was.id)!;
      const from = gradeIn(was, assignment);
      const to = gradeIn(is, assignment);
      const detail = {
        kata: assignment.kata,
        title: assignment.title,
        points: points !== null && from && to ? { from: from.points, to: to.points } : null,
        due: dueMs === null ? null : { from: typedDueIn(was, assignment, zone), to: typedDueIn(is, assignment, zone) },
        reason,
        ...(exempt && { exempt }),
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

/**
 * As `holdAssignment` for a manager, while nobody can erase these learners either. Both locks let the class work on meanwhile.
 * `change` must refuse before it writes.
 */
async function holdGrades(
  actor: Actor,
  key: AssignmentKey,
  accountIds: readonly string[],
  change: (held: HeldAssignment) => Promise<CohortDone>,
): Promise<CohortDone> {
  if ((await selectManagedCohort(actor, key.cohort)) === null) return refused(missing.cohort);
  // PostgreSQL reads an id in capitals as the same one.
  if (accountIds.some((id) => id.toLowerCase() === actor.id)) return refused('You can’t adjust your own grades.');
  return holdAssignment(key, async (held) => {
    await held.transaction.$executeRaw`
      select from "Account" where id = any(${uuids([actor.id, ...accountIds])}) order by id for key share`;
    return change(held);
  });
}
