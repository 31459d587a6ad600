/**
 * The own katas that stay closed to a learner after an exam. An instructor releases them, unless the exam is from before
 * releases, so that its dates decide. A later copy of the cohort can keep even a released kata closed.
 */
import type { Wait } from '#content/kata-definition/kata.ts';
import { momentOf } from '#contract/teaching/moment-of.ts';
import type { ReleaseLevel } from '#contract/teaching/release.ts';
import { minuteMs } from '#contract/time-units.ts';
import { now } from '#domain/clock.ts';
import { storedZone } from '#domain/cohort/time-zone.ts';
import { Prisma } from '#prisma/generated/client.ts';
import type { CohortReader, Viewer } from './reader.ts';

const { sql } = Prisma;

/** An exam whose window may still be open to somebody. */
interface DatedExam {
  title: string;
  /** The close of its last window, in `zone`, and the most extra time that any of its learners has. */
  closes: string;
  zone: string;
  extraMinutes: number;
  /** A sitting may outlast every window, with granted minutes or after a reopening. */
  isBeingWritten: boolean;
}

/** The open cohort's exams on the own kata `k`, or null. It may find too many, as its margin covers any zone and extra time. */
const datedExams = (): Prisma.Sql => sql`(
  select json_agg(json_build_object('title', dated.title, 'closes', state.closes, 'zone', c."timeZone",
    'isBeingWritten', state."isBeingWritten", 'extraMinutes', (
      select coalesce(max("extraMinutes" + ceil(dated."examMinutes" * "extraPercent" / 100.0)), 0) from "Membership"
      where "cohortId" = c.id and role = 'learner' and "leftAt" is null)))
  from "Cohort" c
  join "Assignment" dated on dated."cohortId" = c.id and dated.kata = k.slug and dated."isSet" and dated."examMinutes" is not null,
  lateral (select
    greatest(dated.due, (
      select max(closes) from "ExamWindow" where "cohortId" = c.id and kata = dated.id and "otherKata" is null)) as closes,
    exists (select from "Attempt" where "examCohortId" = c.id and assignment = dated.id and kata = k.slug
      and sitting is not null and "endedAt" is null) as "isBeingWritten"
  ) as state
  where c.id = k."cohortId" and c."closedAt" is null
    and (state."isBeingWritten" or state.closes::timestamp + interval '3 days' > ${now()}::timestamptz at time zone 'UTC'))`;

const findStillOn = (exams: readonly DatedExam[] | null): DatedExam | undefined =>
  exams?.find(
    ({ closes, zone, extraMinutes, isBeingWritten }) =>
      isBeingWritten || now().getTime() < momentOf(closes, storedZone(zone), 'due') + extraMinutes * minuteMs,
  );

/** Each of the `exam`'s katas has its own level, or releasing the exam would give away a later resit's kata. */
const levelOf = (kata: Prisma.Sql): Prisma.Sql => sql`coalesce(exam.releases->>${kata}, 'points')`;

interface StoredRelease {
  title: string;
  byDates: boolean;
  level: ReleaseLevel;
}

/** A `StoredRelease` of the own kata `k` in the assignment `exam`. */
const releaseObject = sql`json_build_object('title', exam.title, 'byDates', exam."beforeReleases" and exam.kata = k.slug,
  'level', ${levelOf(sql`k.slug`)})`;

/**
 * A query for the open, later copies of `k`'s cohort that examine this own kata, and have yet to release it for practice.
 * A cohort and its copies share `linkSecret`, and the kata has the same name in each.
 */
const examiningCopies = sql`
  select copy.id from "Cohort" origin
  join "Cohort" copy on copy."linkSecret" = origin."linkSecret" and copy."createdAt" > origin."createdAt" and copy."closedAt" is null
  join "OwnKata" twin on twin."cohortId" = copy.id and twin.name = k.name
  join "Assignment" exam on exam."cohortId" = copy.id and exam."isSet" and exam."examMinutes" is not null
  where origin.id = k."cohortId" and ${levelOf(sql`twin.slug`)} <> 'practice'
    and case when exam.kata = twin.slug then not exam."beforeReleases"
      else exists (select from "ExamWindow" where "cohortId" = copy.id and kata = exam.id and "otherKata" = twin.slug) end`;

/** Whether this account learns in such a copy, or did. That closes `k` to them even if it was only their homework. */
export const repeatsInCopy = (accountId: string): Prisma.Sql => sql`exists (
  select from "Membership" where "accountId" = ${accountId}::uuid and role = 'learner' and "cohortId" in (${examiningCopies}))`;

/** An own kata that an account has attempted. */
interface TriedKata {
  kata: string;
  /** Of the exams in which they sat it, even removed ones. */
  releases: StoredRelease[] | null;
  /** Null unless one of those is from before releases. */
  dated: DatedExam[] | null;
  isCopied: boolean;
}

/** Null if there are none. */
export type TriedKatas = TriedKata[] | null;

/**
 * A column for a statement that is made anyway. It follows the account's sittings rather than its memberships, so neither
 * leaving the cohort nor archiving it opens anything. It leaves out a kata that they are sitting, or now teach.
 */
export const triedKatas = (accountId: string): Prisma.Sql => sql`(
  select json_agg(json_build_object('kata', k.slug, 'releases', sat.releases,
    'dated', case when sat."byDates" then ${datedExams()} end,
    'isCopied', case when tried.exams is null then ${repeatsInCopy(accountId)} else exists (${examiningCopies}) end))
  from (
    select kata, array_agg(assignment) filter (where sitting is not null) as exams from "Attempt"
    where "accountId" = ${accountId}::uuid and contract is not null
    group by kata having bool_and(sitting is null or "endedAt" is not null)
  ) as tried
  join "OwnKata" k on k.slug = tried.kata,
  lateral (
    select json_agg(${releaseObject} order by exam.id) as releases, bool_or(exam."beforeReleases") as "byDates"
    from "Assignment" exam where exam."cohortId" = k."cohortId" and exam.id = any(tried.exams) and exam."examMinutes" is not null
  ) as sat
  where not exists (select from "Membership"
    where "cohortId" = k."cohortId" and "accountId" = ${accountId}::uuid and role = 'instructor' and "leftAt" is null))`;

export interface ClosedKata {
  kata: string;
  awaits: Wait;
  /** The title of the exam that closes it. Empty for a copy's exam, whose kata a repeater must not learn. */
  exam: string;
}

export const closedAmong = (tried: TriedKatas): ClosedKata[] => (tried ?? []).flatMap((one) => closure(one) ?? []);

/** The strictest reason decides. */
function closure({ kata, releases, dated, isCopied }: TriedKata): ClosedKata | undefined {
  const at = (level: ReleaseLevel) => releases?.find((one) => !one.byDates && one.level === level);
  const unreleased = at('points');
  if (unreleased) return { kata, awaits: 'verdicts', exam: unreleased.title };
  const stillOn = releases?.some(({ byDates }) => byDates) ? findStillOn(dated) : undefined;
  if (stillOn) return { kata, awaits: 'others', exam: stillOn.title };
  if (isCopied) return { kata, awaits: 'copy', exam: '' };
  const judged = at('verdicts');
  return judged && { kata, awaits: 'practice', exam: judged.title };
}

/** It costs a page another statement, so ask only for someone who has work on an own kata. */
export async function listClosedKatas(viewer: Viewer): Promise<ClosedKata[]> {
  const [{ tried }] = await viewer.select<[{ tried: TriedKatas }]>`select ${triedKatas(viewer.id)} as tried`;
  return closedAmong(tried);
}

/** What one of an exam's own katas shows to those who have sat it. */
export interface Release {
  kata: string;
  /** While dates decide, it is what they have opened so far. */
  level: ReleaseLevel;
  byDates: boolean;
  /** Whether anybody has started a sitting on it. */
  isSat: boolean;
  /** Whether a later copy of the cohort keeps it closed all the same. */
  isCopied: boolean;
}

/** For the own katas that an assignment asks, or has asked in a sitting. Its usual kata comes first. */
export async function listReleases(cohort: CohortReader, assignment: string): Promise<Release[]> {
  const rows = await cohort.select<(Omit<TriedKata, 'releases'> & { release: StoredRelease; isSat: boolean })[]>`
    select * from (
      select k.slug as kata, k.name, k.slug = exam.kata as "isUsual", ${releaseObject} as release, ${datedExams()} as dated,
        exists (${examiningCopies}) as "isCopied",
        exists (select from "Attempt" where "examCohortId" = exam."cohortId" and assignment = exam.id and kata = k.slug
          and sitting is not null) as "isSat",
        exists (select from "ExamWindow" where "cohortId" = exam."cohortId" and kata = exam.id and "otherKata" = k.slug) as "isAsked"
      from "Assignment" exam join "OwnKata" k on k."cohortId" = exam."cohortId"
      where exam."cohortId" = ${cohort.id}::uuid and exam.id = ${assignment}
    ) as katas where "isUsual" or "isSat" or "isAsked" order by "isUsual" desc, name`;
  return rows.map(({ kata, release: { byDates, level }, dated, isCopied, isSat }) => {
    const opened = isSat && !findStillOn(dated) ? 'practice' : 'points';
    return { kata, level: byDates ? opened : level, byDates, isSat, isCopied };
  });
}

/** An assignment's columns for these levels. From then on, its dates decide nothing. */
export const releaseColumns = (levels: readonly Pick<Release, 'kata' | 'level'>[]) => ({
  beforeReleases: false,
  releases: Object.fromEntries(levels.map(({ kata, level }) => [kata, level])),
});
