/** A cohort's attempts and submissions for its exports. A former learner's appear as they stood when the learner left. */
import type { AttemptItem, SubmissionItem } from '#content/standing/work.ts';
import { uuids } from '#domain/bulk-sql.ts';
import { erasedName } from '#domain/erasure/erased-name.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { seesSubmission, seesWork } from '../access/content.ts';
import type { CohortReader } from '../access/reader.ts';
import { joinShown } from '../access/sharing.ts';

interface NamedWork {
  kata: string;
  /** Null unless the kata is this cohort's own. */
  kataName: string | null;
}

/** Joins the attempts `a` to what the cohort sees of them. An attempt at one of its own katas has `kataName`. */
const joinExported = ({ id }: CohortReader, learners: readonly string[]): Prisma.Sql => Prisma.sql`
  join "Membership" m on m."accountId" = a."accountId" and m."cohortId" = ${id}::uuid and m."accountId" = any(${uuids(learners)})
  left join (select slug as "ownSlug", name as "kataName" from "OwnKata" where "cohortId" = ${id}::uuid) as own
    on "ownSlug" = a.kata ${joinShown}`;

export type ExportedAttempt = AttemptItem &
  NamedWork & {
    accountId: string;
    grantedMinutes: number;
    ownSitting: number | null;
    ownExam: string | null;
    hints: number | null;
    submissions: number | null;
    passedAt: Date | null;
    pastedPercent: number | null;
    part: string | null;
    /** The word count of its text, or null if none was submitted. */
    words: number | null;
    review: 'accepted' | 'returned' | null;
    reviewer: string | null;
    reviewedAt: Date | null;
  };

/** Replaces the results of an attempt of which the cohort sees only that it exists. */
const noResults = { hints: null, submissions: null, passedAt: null, pastedPercent: null, part: null };

/** Oldest first. */
export async function listExportedAttempts(
  cohort: CohortReader,
  learners: readonly string[],
): Promise<ExportedAttempt[]> {
  const rows = await cohort.select<(ExportedAttempt & { isSeen: boolean })[]>`
    select a."accountId", a.id, a.kata, a.incident, a.mode::text as mode, a.number, a."startedAt",
      "ownSitting", "ownExam", "kataName", a."standardDeadlineAt",
      a."deadlineAt" - make_interval(mins => g."laterMinutes") as "deadlineAt", g."grantedMinutes",
      case when a."endedAt" < until then a."endedAt" end as "endedAt",
      case when a."endedAt" < until then a."end"::text end as "end",
      (select count(*)::int from "HintUse" where "attemptId" = a.id and "openedAt" < until) as hints,
      s.submissions, s."passedAt", s."pastedPercent",
      (select verdict->>'part' from "Submission" where id = s.passed and a.mode = 'from-memory') as part,
      w.words, r.outcome::text as review, r.name as reviewer, r."createdAt" as "reviewedAt",
      ${seesWork(cohort, { attempt: Prisma.sql`a.id`, at: Prisma.sql`shown.since` })} as "isSeen"
    from "Attempt" a
    ${joinExported(cohort, learners)}
    cross join lateral (
      select coalesce(sum(minutes) filter (where "grantedAt" < until), 0)::int as "grantedMinutes",
        coalesce(sum(minutes) filter (where "grantedAt" >= until), 0)::int as "laterMinutes"
      from "Grant" where "attemptId" = a.id
    ) g
    cross join lateral (
      select count(*)::int as submissions, min("createdAt") filter (where outcome = 'passed') as "passedAt",
        (array_agg(id order by "createdAt", id) filter (where outcome = 'passed'))[1] as passed,
        (array_agg("pastedPercent" order by "createdAt", id) filter (where outcome = 'passed'))[1] as "pastedPercent"
      from "Submission" where "attemptId" = a.id and "createdAt" >= since and "createdAt" < until
    ) s
    left join lateral (
      select id, kind, words from "Writing" where "attemptId" = a.id and "createdAt" >= since and "createdAt" < until
      order by "createdAt" desc, id desc limit 1
    ) w on true
    left join lateral (
      select outcome, coalesce(name, ${erasedName}) as name, "Review"."createdAt"
      from "Review" left join "Account" on "Account".id = "reviewerId"
      where "writingId" = w.id and not ("selfAssessed" and outcome = 'accepted' and w.kind <> 'argument')
        -- As content/standing/cohort-count.ts, this skips other cohorts' returns since the learner joined.
        and not (outcome = 'returned' and "cohortIds" <> '{}' and m."cohortId" <> all("cohortIds")
          and "Review"."createdAt" >= m."joinedAt")
      order by m."cohortId" = any("cohortIds") desc, "Review"."createdAt" desc, "Review".id desc limit 1
    ) r on true
    where not "hasLeft" or s.submissions > 0 or w.id is not null
    order by a."startedAt", a.id`;
  return rows.map(({ isSeen, ...row }) => (isSeen ? row : { ...row, ...noResults }));
}

export type ExportedSubmission = Pick<AttemptItem, 'mode' | 'number' | 'startedAt' | 'deadlineAt'> &
  Pick<SubmissionItem, 'id' | 'kata' | 'at' | 'language' | 'outcome' | 'pastedPercent' | 'part'> &
  NamedWork & {
    accountId: string;
    attemptId: string;
    by: 'learner' | 'deadline';
    brokenRules: string | null;
    judgedAt: Date | null;
    ownExam: string | null;
    version: number | null;
  };

/** Oldest first. */
export function listExportedSubmissions(
  cohort: CohortReader,
  learners: readonly string[],
): Promise<ExportedSubmission[]> {
  return cohort.select`
    select s."accountId", s.id, s."attemptId", s.kata, a.mode::text as mode, a.number, a."startedAt", a."deadlineAt",
      s.language, s."createdAt" as at, s.by::text as by, coalesce(s.outcome, s.state::text) as outcome,
      s."brokenRules", s."pastedPercent", s."judgedAt", case when a.mode = 'from-memory' then s.verdict->>'part' end as part,
      "ownExam", "kataName", case when "kataName" is not null then (s.verdict->>'version')::int end as version
    from "Submission" s join "Attempt" a on a.id = s."attemptId"
    ${joinExported(cohort, learners)}
    where ${seesSubmission(cohort)}
    order by s."createdAt", s.id`;
}
