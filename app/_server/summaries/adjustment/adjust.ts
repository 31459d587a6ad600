/** Sets the points of one assignment for any number of learners: for all of them, or for none. */
import type { Assignment } from '#content/course/course.ts';
import { fractionEarned } from '#content/course/credit.ts';
import { misfitOf, type NewAdjustment } from '#contract/teaching/adjustment.ts';
import { counted } from '#contract/text/counted.ts';
import { keepChanges, type NewChange } from '#domain/change/keep-change.ts';
import { now } from '#domain/clock.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import type { CohortDone } from '#server/cohorts/cohort/cohorts.ts';
import { refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { holdGrades } from './hold-grades.ts';
import { adjustmentsIn, gradeIn, isAdjustable, markOf, readLearners, type Learner } from './read-learners.ts';

/** Refuses if the dialog showed outdated figures. The same request a second time succeeds, and changes nothing. */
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
      return refused(`Only learners who share their work can get points. Leave out ${named(ungraded)}.`);

    const changed = chosen.filter((learner, index) => {
      const seen = given.learners[index]!;
      return seen.mark !== markOf(learner, assignment) || seen.points !== gradeIn(learner, assignment)!.points;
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
  return latest?.points === points && latest.reason === reason;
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
  const common = { cohortId, assignment: id, points, outOf, reason, createdAt };
  await transaction.adjustment.createMany({
    data: chosen.map((learner) => ({
      ...common,
      accountId: learner.id,
      fraction: fractionEarned(gradeIn(learner, assignment)!),
    })),
  });
  const changes = chosen.map((learner): NewChange => {
    const from = gradeIn(learner, assignment)!.points;
    const detail = { kata, title, points: { from, to: points }, due: null, reason };
    return { kind: 'grade-adjusted', detail, by: actor.id, cohort: cohortId, about: learner.id };
  });
  await keepChanges(transaction, changes);
}

/**
 * Later than all of the cohort's adjustments, even if another site's clock is ahead. The last one saved therefore
 * counts, and rows with the same moment were saved together.
 */
async function nextMoment(transaction: Prisma.TransactionClient, cohortId: string): Promise<Date> {
  const { _max: latest } = await transaction.adjustment.aggregate({ where: { cohortId }, _max: { createdAt: true } });
  return new Date(Math.max(now().getTime(), (latest.createdAt?.getTime() ?? 0) + 1));
}
