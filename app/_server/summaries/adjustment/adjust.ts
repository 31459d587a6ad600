/** Sets the points, the due time or both, for one kata and any number of learners: for all of them, or for none. */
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
import { holdGrades, notSet } from './hold-grades.ts';
import {
  adjustmentsIn,
  gradeIn,
  isAdjustable,
  markOf,
  readLearners,
  typedDueIn,
  type Learner,
} from './read-learners.ts';

/** Refuses if the dialog showed outdated figures. The same request a second time succeeds, and changes nothing. */
export function adjust(actor: Actor, given: NewAdjustment): Promise<CohortDone> {
  const ids = given.learners.map(({ id }) => id);
  return holdGrades(actor, given.cohort, ids, async (transaction) => {
    const { course, learners } = await readLearners(transaction, given.cohort, ids);
    const set = course.katas.find(({ kata }) => kata === given.kata);
    if (set === undefined) return notSet;
    const misfit = misfitOf(given, set);
    if (misfit) return refused(misfit.message);

    const chosen = ids.flatMap((id) => learners.get(id) ?? []).filter(isAdjustable);
    if (chosen.length < ids.length)
      return refused('Nothing was saved. A learner you chose is no longer in this cohort.');
    const ungraded = chosen.filter((learner) => gradeIn(learner, set) === null);
    if (given.points !== null && ungraded.length > 0)
      return refused(`Only learners who share their work can get points. Leave out ${named(ungraded)}.`);

    const changed = chosen.filter((learner, index) => {
      const seen = given.learners[index]!;
      if (seen.mark !== markOf(learner, set, course.zone)) return true;
      // A class at work earns points all the time, which is no reason to refuse it a due time.
      return given.points !== null && seen.points !== gradeIn(learner, set)?.points;
    });
    if (changed.length === 0) await write(transaction, actor, given, set, chosen);
    else if (!chosen.every((learner) => hasAlready(learner, set, given)))
      return refused(
        `Nothing was saved. The points or due time have just changed for ${named(changed)}. Check them, then save again.`,
      );
    return { kind: 'done' };
  });
}

/** "Ada", or "Ada and 2 others". */
const named = ([first, ...rest]: readonly Learner[]): string =>
  rest.length === 0 ? first!.name : `${first!.name} and ${counted(rest.length, 'other')}`;

function hasAlready(learner: Learner, set: Assignment, { points, due, reason }: NewAdjustment): boolean {
  const latest = adjustmentsIn(learner, set).at(-1);
  return latest?.points === points && latest.due === due && latest.reason === reason;
}

async function write(
  transaction: Prisma.TransactionClient,
  actor: Actor,
  { cohort: cohortId, kata, points, due, reason }: NewAdjustment,
  set: Assignment,
  chosen: readonly Learner[],
): Promise<void> {
  const common = { cohortId, kata, points, due, reason, createdAt: await nextMoment(transaction, cohortId) };
  await transaction.adjustment.createMany({
    data: chosen.map((learner) => {
      const grade = gradeIn(learner, set);
      return { ...common, accountId: learner.id, fraction: grade ? fractionEarned(grade) : 0 };
    }),
  });
  const changes = chosen.map((learner): NewChange => {
    const detail = {
      kata,
      points: points === null ? null : { from: gradeIn(learner, set)!.points, to: points },
      due: due === null ? null : { from: typedDueIn(learner, set), to: due },
      reason,
    };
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
