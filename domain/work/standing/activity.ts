/** Reads what a cohort's learners have earned, done and are doing. Moments are in ms since 1970. */
import type { Course } from '#content/course/course.ts';
import type { Activity, Tried } from '#content/course/measure.ts';
import { remembered } from '#content/course/remembered.ts';
import type { OpenAttempt } from '#content/trouble/stuck.ts';
import { isAtWork } from '#domain/attempt/state.ts';
import { dateOf, ms, readBulk, uuids } from '#domain/bulk-sql.ts';
import { now } from '#domain/clock.ts';
import { Prisma } from '#prisma/generated/client.ts';
import type { CohortReader } from '../access/reader.ts';
import { readGrades, type GradedLearner } from './grades.ts';
import { readLearnerTries, type LearnerTries } from './tries.ts';
import { readVersions, type Versions } from './versions.ts';

/**
 * By account id, for those of `ids` who have grades in the cohort. A former member has neither tries nor attempts here,
 * because those would tell of later work. Nor has a learner who shares only exams.
 */
export async function listLearnerFacts(
  cohort: CohortReader,
  ids: readonly string[],
  course?: Course,
): Promise<Map<string, Activity>> {
  const versions = readVersions(cohort, ids);
  const [{ learners }, tries, activity] = await Promise.all([
    readGrades(cohort, ids, { course, versions }),
    versions.then(readLearnerTries),
    versions.then(readActivity),
  ]);
  const at = now();
  return new Map(
    activity.flatMap((row) => {
      const learner = learners.get(row.accountId);
      return learner ? [[row.accountId, learnerActivity(learner, row, tries.get(row.accountId)!, at)]] : [];
    }),
  );
}

function learnerActivity(
  { grades, work, leftMs, examsOnly }: GradedLearner,
  { activeMs, unended }: ActivityRow,
  { katas, lastMs }: LearnerTries,
  at: Date,
): Activity {
  if (leftMs !== null || examsOnly) return { grades, work, katas: [], open: [], seenAt: null };
  const seenMs = Math.max(activeMs ?? -Infinity, lastMs, latestMs(work));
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

/** An attempt that has not ended. */
interface UnendedRow {
  kata: string;
  startedMs: number;
  deadlineMs: number | null;
  /** When its draft was saved. Null before the first keystroke. */
  savedMs: number | null;
}

interface ActivityRow {
  accountId: string;
  /** When they last started an attempt, saved a draft, answered a story or set a best win. Null if they never did. */
  activeMs: number | null;
  unended: UnendedRow[] | null;
}

/**
 * Returns one row per learner. It looks up only the drafts that can be newer than the start of their latest attempt: an
 * attempt that has ended takes no more drafts, unless it expired.
 */
export function readActivity({ reader, byLearner }: Versions): Promise<ActivityRow[]> {
  const ids = uuids([...byLearner.keys()]);
  return readBulk(
    reader.database,
    Prisma.sql`
    with latest as (
      select "accountId", max("startedAt") as at from "Attempt" where "accountId" = any(${ids}) group by 1
    ), drafted as (
      select "accountId", max(greatest(latest.at, "savedAt")) as at,
        json_agg(json_build_object('kata', kata, 'startedMs', ${ms('"startedAt"')}, 'deadlineMs', ${ms('"deadlineAt"')},
          'savedMs', ${ms('"savedAt"')}) order by kata) filter (where "endedAt" is null) as unended
      from latest join "Attempt" a using ("accountId")
      left join lateral (select "savedAt" from "Draft" where "attemptId" = a.id order by revision desc limit 1) d on true
      where "endedAt" is null or "end" = 'expired' or greatest("startedAt", "endedAt") >= latest.at
      group by 1
    )
    select learner.id as "accountId", unended,
      ${ms(`greatest(at, (select max("answeredAt") from "Spotting" where "accountId" = learner.id),
        (select max("wonAt") from "Win" where "accountId" = learner.id))`)} as "activeMs"
    from unnest(${ids}) as learner (id) left join drafted on "accountId" = learner.id`,
  );
}
