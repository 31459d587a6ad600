/**
 * Reads many learners at once, in one query per kind of row. It reads no sources or traces, and only the columns that a
 * cohort's page needs. No query checks a policy. Moments are in ms since 1970.
 */
import type { AttemptItem, SubmissionItem, WritingItem } from '#content/standing/work.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { ms } from '../bulk-sql.ts';
import { rowsByLearner } from './rows-by-learner.ts';

export type AttemptColumns = Pick<AttemptItem, 'kata' | 'end' | 'mode' | 'number' | 'incident'> & {
  attemptId: string;
  startedMs: number;
  deadlineMs: number | null;
  endedMs: number | null;
};

/** Of the attempt `a`. */
export const attemptColumns = Prisma.sql`a.id as "attemptId", a."end"::text, a.mode::text, a.number,
  ${ms('a."startedAt"')} as "startedMs", ${ms('a."deadlineAt"')} as "deadlineMs", ${ms('a."endedAt"')} as "endedMs"`;

export type PassRow = AttemptColumns &
  Pick<SubmissionItem, 'id' | 'language' | 'pastedPercent' | 'part'> & { accountId: string; atMs: number };

/**
 * Reads the first pass per language of each attempt that has a clock, because a course may count only some languages.
 */
export const readPasses = rowsByLearner<PassRow>(
  (ids) => Prisma.sql`
    select distinct on (a.id, s.language) a."accountId", s.id, s.kata, ${ms('s."createdAt"')} as "atMs", s.language,
      s."judgedPart" as part, s."pastedPercent", a.incident, ${attemptColumns}
    from "Submission" s join "Attempt" a on a.id = s."attemptId"
    where a."accountId" = any(${ids}) and s.outcome = 'passed' and a.mode <> 'practice'
    order by a.id, s.language, s."createdAt", s.id`,
);

export type FailureRow = PassRow & {
  outcome: SubmissionItem['outcome'];
  /** The ids of its verdict's stages, and their outcomes in the same order. */
  stages: string[];
  outcomes: string[];
};

/** The condition of the index `Submission_shares_idx`. */
const holdsAStage = Prisma.sql`"judgedPart" is null and progress->'stages'->>0 = 'held'`;

/**
 * Reads the failures that may earn partial credit: each attempt's first with the same language and stages. Its best
 * would not do, because that may come after the time limit, or after the learner left. A pass in time makes its
 * language's failures needless, unless the learner had left a cohort by then.
 */
export const readFailures = rowsByLearner<FailureRow>(
  (ids) => Prisma.sql`
    with unpassed as materialized (
      select distinct "accountId", kata, language from "Submission" where "accountId" = any(${ids}) and ${holdsAStage}
      except select s."accountId", s.kata, s.language from "Submission" s join "Attempt" a on a.id = s."attemptId"
      where s."accountId" = any(${ids}) and outcome = 'passed' and "judgedPart" is null
        and a.mode <> 'practice' and s."createdAt" <= a."deadlineAt"
        and not exists (select from "Membership" where "accountId" = s."accountId" and "leftAt" <= s."createdAt"))
    select distinct on (a.id, s.language, stages, outcomes) a."accountId", s.id, s.kata, s.language, s.outcome,
      ${ms('s."createdAt"')} as "atMs", s.outline->'stages' as stages, s.progress->'stages' as outcomes,
      s."judgedPart" as part, s."pastedPercent", a.incident, ${attemptColumns}
    from unpassed join "Submission" s using ("accountId", kata, language) join "Attempt" a on a.id = s."attemptId"
    where a.mode <> 'practice' and ${holdsAStage}
    order by a.id, s.language, stages, outcomes, s."createdAt", s.id`,
);

export interface ReviewRow {
  outcome: 'accepted' | 'returned';
  selfAssessed: boolean;
  cohortIds: string[];
  reviewedMs: number;
  reviewId: string;
}

export type WritingRow = Pick<WritingItem, 'id' | 'kind' | 'kata' | 'incident' | 'words'> & {
  accountId: string;
  atMs: number;
  complete: boolean;
} & (ReviewRow | { outcome: null }) &
  ({ attemptId: null } | AttemptColumns);

/** Reads each submitted writing with its attempt, but without its text: once for each review. */
export const readWritings = rowsByLearner<WritingRow>(
  (ids) => Prisma.sql`
    select w."accountId", w.id, w.kind::text, w.kata, w.incident, ${ms('w."createdAt"')} as "atMs", w.words, w.complete,
      r.id as "reviewId", r.outcome::text, r."selfAssessed", r."cohortIds", ${ms('r."createdAt"')} as "reviewedMs",
      ${attemptColumns}
    from "Writing" w
    left join "Attempt" a on a.id = w."attemptId"
    left join "Review" r on r."writingId" = w.id
    where w."accountId" = any(${ids})`,
);
