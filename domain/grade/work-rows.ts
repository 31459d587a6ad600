/**
 * Reads many learners at once, in one query per kind of row. It reads no sources or traces, and only the columns that a
 * cohort's page needs. No query checks a policy. Moments are in ms since 1970.
 */
import type { Marks } from '#content/prose/rubric.ts';
import type { AttemptItem, SubmissionItem, WritingItem } from '#content/standing/work.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { ms } from '../bulk-sql.ts';
import { rowsByLearner } from './rows-by-learner.ts';

export type AttemptColumns = Pick<AttemptItem, 'kata' | 'end' | 'mode' | 'number' | 'incident'> & {
  attemptId: string;
  startedMs: number;
  deadlineMs: number | null;
  standardMs: number | null;
  endedMs: number | null;
};

/** Of the attempt `a`. */
export const attemptColumns = Prisma.sql`a.id as "attemptId", a."end"::text, a.mode::text, a.number,
  ${ms('a."startedAt"')} as "startedMs", ${ms('a."deadlineAt"')} as "deadlineMs", ${ms('a."endedAt"')} as "endedMs",
  ${ms('a."standardDeadlineAt"')} as "standardMs"`;

export type PassRow = AttemptColumns &
  Pick<SubmissionItem, 'id' | 'language' | 'pastedPercent' | 'part'> & { accountId: string; atMs: number };

export type SubmissionRow = PassRow & {
  outcome: SubmissionItem['outcome'];
  /** The ids of a failure's stages, and their outcomes in the same order. */
  stages?: string[] | null;
  outcomes?: string[] | null;
  /** How many of them earn their share, if the verdict says so itself. */
  earnedStages?: number | null;
};

/** Of the submission `s` and its attempt `a`. To a grade, a running submission is as good as queued. */
const submissionColumns = Prisma.sql`a."accountId", s.id, s.kata, ${ms('s."createdAt"')} as "atMs", s.language,
  coalesce(s.outcome, 'queued') as outcome, s."judgedPart" as part, s."pastedPercent", a.incident, ${attemptColumns}`;

const stageColumns = Prisma.sql`s.outline->'stages' as stages, s.progress->'stages' as outcomes, s."earnedStages"`;

/**
 * Reads the first pass per language of each attempt that has a clock, because a course may count only some languages.
 * Likewise the first that may yet be a pass, since it waits for its verdict or met an error of ours.
 */
export const readPasses = rowsByLearner<SubmissionRow>(
  (ids) => Prisma.sql`
    select distinct on (a.id, s.language, s.outcome) ${submissionColumns}
    from "Submission" s join "Attempt" a on a.id = s."attemptId"
    where s."accountId" = any(${ids}) and (s.outcome in ('passed', 'internal-error') or s.state <> 'done')
      and a.mode <> 'practice'
    order by a.id, s.language, s.outcome, s."createdAt", s.id`,
);

/** The condition of the index `Submission_shares_idx`. */
const earnsAShare = Prisma.sql`"judgedPart" is null and progress is not null
  and (progress->'stages'->>0 = 'held' or "earnedStages" > 0)`;

/**
 * The failures that may earn partial credit: each attempt's first with the same language and stages. Its best would not
 * do, because that may come after the time limit or the close, or after the learner left.
 */
const failuresAmong = (submissions: Prisma.Sql): Prisma.Sql => Prisma.sql`
  select distinct on (a.id, s.language, stages, outcomes, s."earnedStages") ${submissionColumns}, ${stageColumns}
  from ${submissions} join "Attempt" a on a.id = s."attemptId"
  where a.mode <> 'practice' and ${earnsAShare}
  order by a.id, s.language, stages, outcomes, s."earnedStages", s."createdAt", s.id`;

export const readEveryFailure = rowsByLearner<SubmissionRow>((ids) =>
  failuresAmong(Prisma.sql`unnest(${ids}) as learner ("accountId") join "Submission" s using ("accountId")`),
);

/**
 * Leaves out a language's failures if it has a pass in time, unless the learner had left a cohort by then. That is
 * enough for a learner whose passes all lie within their windows.
 */
export const readFailures = rowsByLearner<SubmissionRow>(
  (ids) => Prisma.sql`
    with unpassed as materialized (
      select distinct "accountId", kata, language from "Submission" where "accountId" = any(${ids}) and ${earnsAShare}
      except select s."accountId", s.kata, s.language from "Submission" s join "Attempt" a on a.id = s."attemptId"
      where s."accountId" = any(${ids}) and outcome = 'passed' and "judgedPart" is null
        and a.mode <> 'practice' and s."createdAt" <= coalesce(a."standardDeadlineAt", a."deadlineAt")
        and not exists (select from "Membership" where "accountId" = s."accountId" and "leftAt" <= s."createdAt"))
    ${failuresAmong(Prisma.sql`unpassed join "Submission" s using ("accountId", kata, language)`)}`,
);

/** Reads each sitting's first submission with the same outcome and stages. No pass elsewhere makes them needless. */
export const readExamined = rowsByLearner<SubmissionRow>(
  (ids) => Prisma.sql`
    select distinct on (a.id, s.outcome, stages, outcomes, s."earnedStages") ${submissionColumns}, ${stageColumns}
    from "Attempt" a join "Submission" s on s."attemptId" = a.id
    where a."accountId" = any(${ids}) and a.sitting is not null
    order by a.id, s.outcome, stages, outcomes, s."earnedStages", s."createdAt", s.id`,
);

export interface ReviewRow {
  outcome: 'accepted' | 'returned';
  selfAssessed: boolean;
  cohortIds: string[];
  marks: Marks | null;
  reviewedMs: number;
  reviewId: string;
}

export type WritingRow = Pick<WritingItem, 'id' | 'kind' | 'kata' | 'incident' | 'words'> & {
  accountId: string;
  atMs: number;
  complete: boolean;
  sameAs: string | null;
} & (ReviewRow | { outcome: null }) &
  ({ attemptId: null } | AttemptColumns);

/** Of the writing `w`. It changes only along with a new attempt, so `readVersions` covers it. */
export const sameAsColumn = Prisma.sql`case when w.incident like 'personal-%' then (
  select "sameAs" from "OwnIncident" own where own."accountId" = w."accountId" and 'personal-' || own.id = w.incident) end as "sameAs"`;

/** Of the review `r` of the writing `w`. A sentence's marks earn no points. */
export const earningMarks = Prisma.sql`case when w.kind <> 'explanation' then r.marks end`;

/** Reads each submitted writing with its attempt, but without its text: once for each review. */
export const readWritings = rowsByLearner<WritingRow>(
  (ids) => Prisma.sql`
    select w."accountId", w.id, w.kind::text, w.kata, w.incident, ${ms('w."createdAt"')} as "atMs", w.words, w.complete,
      r.id as "reviewId", r.outcome::text, r."selfAssessed", r."cohortIds", ${ms('r."createdAt"')} as "reviewedMs",
      ${earningMarks} as marks, ${sameAsColumn}, ${attemptColumns}
    from "Writing" w
    left join "Attempt" a on a.id = w."attemptId"
    left join "Review" r on r."writingId" = w.id
    where w."accountId" = any(${ids})`,
);
