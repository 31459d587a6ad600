/**
 * What homework should earn, by a second reading of the window rule. It takes the dates from the rows and all of the
 * learner's work from their own reader, and lets the grading see only an assignment without dates. The zone must be UTC.
 */
import { expect } from 'vitest';
import { findKata } from '#content/catalogue.ts';
import { gradesOf } from '#content/course/grade.ts';
import type { WorkItem } from '#content/standing/work.ts';
import { courseWith, member, someAssignment } from '#content/testing/grade-in.ts';
import { database } from '#server/database.ts';
import { selectLearnerWork } from '#server/work/standing/testing/own-work.ts';
import { regradedIn } from './regraded-work.ts';

const msOf = (wall: string | null): number | null => (wall === null ? null : Date.parse(`${wall}Z`));

/** For the cohort's assignments of the kata, in order. `withoutDates` is what all of the work would come to. */
export async function expectedCredits(cohortId: string, accountId: string, kata: string) {
  const [{ work }, rows, others, { joinedAt, leftAt }] = await Promise.all([
    selectLearnerWork({ id: accountId }),
    database().assignment.findMany({ where: { cohortId, kata }, orderBy: { number: 'asc' } }),
    database().otherWindow.findMany({ where: { cohortId, accountId } }),
    database().membership.findFirstOrThrow({ where: { cohortId, accountId } }),
  ]);
  const learner = { ...member, cohortId, joinedMs: joinedAt.getTime(), leftMs: leftAt?.getTime() ?? null };

  /** A revised text has the date of its first version in `among`, which is oldest first. */
  const firstMs = (item: WorkItem, among: readonly WorkItem[]): number =>
    item.kind === 'submission'
      ? +item.at
      : +among.find(({ kind, attempt }) => kind === item.kind && attempt?.id === item.attempt?.id)!.at;

  return rows.map(({ id, title, points, partial, timed, latePercent, ...usual }) => {
    const own = others.find(({ assignment }) => assignment === id);
    const opensMs = msOf(own?.opens ?? usual.opens);
    const dueMs = msOf(own?.due ?? usual.due)!;
    const setClosesMs = msOf(own?.closes ?? usual.closes);
    const closesMs = setClosesMs && Math.max(setClosesMs, dueMs);
    const isBefore = (endMs: number | null, among: readonly WorkItem[]) => (item: WorkItem) =>
      item.attempt === null || firstMs(item, among) < (endMs ?? Infinity) + 60_000;
    const counted = regradedIn(cohortId, id, work);
    const opened = counted.filter(
      ({ attempt, at }) => attempt === null || +(timed ? attempt.startedAt : at) >= (opensMs ?? 0),
    );

    const earlier = title === null ? { locked: false, datesOnly: false } : null;
    const markedText = partial && !earlier ? findKata(kata)!.prose : undefined;
    const course = courseWith(someAssignment(kata, { points, partial, timed, earlier, markedText }));
    const creditFor = (items: readonly WorkItem[]) => {
      const { earned, state, marked, submittedMs } = gradesOf(items, course, learner, 0)[0]!;
      return { earned, state, marked, submittedMs };
    };
    const whole = creditFor(opened.filter(isBefore(closesMs, work)));
    const isOnTime = !whole.marked && (whole.submittedMs ?? Infinity) < dueMs + 60_000;
    // A version from before the opening was no work for this assignment, so it does not put its revision on time.
    const onTime = isOnTime ? whole.earned : creditFor(opened.filter(isBefore(dueMs, opened))).earned;
    const earned = expect.closeTo(onTime + ((whole.earned - onTime) * (latePercent ?? 100)) / 100, 1.9);
    return {
      expected: { ...whole, earned, opensMs, dueMs, closesMs },
      withoutDates: creditFor(counted),
    };
  });
}
