/** Reads what a cohort's learners have earned, done and are doing. */
import type { Course } from '#content/course/course.ts';
import type { Activity, Tried } from '#content/course/measure.ts';
import { remembered } from '#content/course/remembered.ts';
import type { OpenAttempt } from '#content/trouble/stuck.ts';
import { isAtWork } from '#domain/attempt/state.ts';
import { dateOf } from '#domain/bulk-sql.ts';
import { now } from '#domain/clock.ts';
import { readGrades, type GradedLearner } from '#domain/work/standing/grades.ts';
import { readTries } from '#domain/work/standing/tries.ts';
import { readVersions } from '#domain/work/standing/versions.ts';
import { asCohort } from '#server/readers.ts';
import { readActivity, type ActivityRow, type UnendedRow } from './activity-rows.ts';

/**
 * By account id, for those of `ids` who have grades in the cohort. A former member has neither tries nor attempts here,
 * because those would tell of later work. Nor has a learner who shares only exams. The caller must have checked the policy.
 */
export async function listLearnerFacts(
  cohortId: string,
  ids: readonly string[],
  course?: Course,
): Promise<Map<string, Activity>> {
  const versions = readVersions(asCohort(cohortId), ids);
  const [{ learners }, tries, activity] = await Promise.all([
    readGrades(asCohort(cohortId), ids, { course, versions }),
    versions.then(readTries),
    readActivity(ids),
  ]);
  const at = now();
  return new Map(
    activity.flatMap((row) => {
      const learner = learners.get(row.accountId);
      return learner ? [[row.accountId, factsOf(learner, row, tries.get(row.accountId)!, at)]] : [];
    }),
  );
}

function factsOf(
  { grades, work, leftMs, examsOnly }: GradedLearner,
  { activeMs, unended }: ActivityRow,
  katas: readonly Tried[],
  at: Date,
): Activity {
  if (leftMs !== null || examsOnly) return { grades, work, katas: [], open: [], seenAt: null };
  const seenMs = Math.max(activeMs ?? -Infinity, ...katas.map(({ triedAt }) => triedAt.getTime()), latestMs(work));
  return {
    grades,
    work,
    katas,
    open: (unended ?? []).flatMap((row) => openAttempt(row, katas, at) ?? []),
    seenAt: seenMs === -Infinity ? null : new Date(seenMs),
  };
}

const latestMs = remembered((work: Activity['work']): number => Math.max(...work.map(({ at }) => at.getTime())));

/** Null if the learner is no longer at work on it. */
function openAttempt(row: UnendedRow, katas: readonly Tried[], at: Date): OpenAttempt | null {
  const startedAt = new Date(row.startedMs);
  const deadlineAt = dateOf(row.deadlineMs);
  const savedAt = dateOf(row.savedMs);
  if (!isAtWork({ startedAt, deadlineAt, endedAt: null }, savedAt, at)) return null;
  const tried = katas.find(({ kata }) => kata === row.kata)?.triedAt ?? null;
  const last = savedAt === null || (tried !== null && tried > savedAt) ? tried : savedAt;
  return { kata: row.kata, startedAt, deadlineAt, workedAt: last !== null && last >= startedAt ? last : null };
}
