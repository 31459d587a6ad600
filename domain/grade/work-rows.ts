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

/**
 * Reads the failures that may earn partial credit: each attempt's first with the same language and stages. Its best
 * would not do, because that may come after the time limit, or after the learner left.
 */
export const readFailures = rowsByLearner<FailureRow>(
  (ids) => Prisma.sql`
    select distinct on (a.id, s.language, stages, outcomes) a."accountId", s.id, s.kata, s.language, s.outcome,
      ${ms('s."createdAt"')} as "atMs", s.outline->'stages' as stages, s.progress->'stages' as outcomes,
      s."judgedPart" as part, s."pastedPercent", a.incident, ${attemptColumns}
    from "Submission" s join "Attempt" a on a.id = s."attemptId"
    where a."accountId" = any(${ids}) and a.mode <> 'practice' and s."judgedPart" is null
      and s.progress->'stages'->>0 = 'held'
    order by a.id, s.language, stages, outcomes, s."createdAt", s.id`,
);

export interface ReviewRow {
  outcome: 'accepted' | 'returned';
  selfAssessed: boolean;
  cohortIds: string[];
  atMs: number;
}

export type WritingRow = Pick<WritingItem, 'id' | 'kind' | 'kata' | 'incident' | 'words'> & {
  accountId: string;
  atMs: number;
  complete: boolean;
  /** Oldest first. Null if it has none. */
  reviews: ReviewRow[] | null;
} & ({ attemptId: null } | AttemptColumns);

/** Reads each submitted writing with its reviews and its attempt, but without its text. */
export const readWritings = rowsByLearner<WritingRow>(
  (ids) => Prisma.sql`
    select w."accountId", w.id, w.kind::text, w.kata, w.incident, ${ms('w."createdAt"')} as "atMs", w.words, w.complete,
      (select json_agg(json_build_object('outcome', outcome, 'selfAssessed', "selfAssessed", 'cohortIds', "cohortIds",
          'atMs', ${ms('r."createdAt"')}) order by r."createdAt", r.id)
        from "Review" r where "writingId" = w.id) as reviews, ${attemptColumns}
    from "Writing" w left join "Attempt" a on a.id = w."attemptId"
    where w."accountId" = any(${ids})
    order by w.id`,
);
