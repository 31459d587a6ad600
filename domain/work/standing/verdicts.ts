/** The verdicts behind a cohort's grades: which one decides a grade, and which may yet change one. */
import type { Assignment } from '#content/course/course.ts';
import type { Grade } from '#content/course/grade.ts';
import { lacksPoints } from '#content/course/measure.ts';
import { tryIn, type TryColumns } from '#content/trouble/stored-try.ts';
import { graceMs } from '#contract/attempt/attempt.ts';
import { languageSchema, type Language } from '#contract/language/languages.ts';
import { minuteMs } from '#contract/time-units.ts';
import { ms, readBulk, uuids } from '#domain/bulk-sql.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { seesWork } from '../access/content.ts';
import type { CohortReader } from '../access/reader.ts';
import { sharesGrades } from '../access/sharing.ts';

/** The submission that decides a learner's grade. */
export interface Deciding {
  id: string;
  language: Language;
  passed: boolean;
  /** The rule that its verdict, or its regraded result, opens with. Null if it broke none. */
  rule: string | null;
}

/** `id` is the account's. */
type Results = readonly { id: string; grade: Grade }[];

interface Row extends TryColumns {
  accountId: string;
  id: string;
  language: string;
  outcome: string;
  regraded: { outcome: string; rule: string | null } | null;
}

/**
 * The conditions of content/course/scope.ts, for the submission `s` in the attempt `a`. The query must supply the
 * learner's "opensMs" and "closesMs".
 */
const couldEarnHomework = (cohort: CohortReader, { languages, timed }: Assignment): Prisma.Sql => Prisma.sql`
  s.outcome <> 'internal-error' and ${timed ? isWithinLimit : Prisma.sql`true`}
  and (${languages.length === 0} or s.language = any(${[...languages]}::text[]))
  and (a.sitting is null or a."examCohortId" is distinct from ${cohort.id}::uuid)
  and ("opensMs" is null or ${ms(timed ? 'a."startedAt"' : 's."createdAt"')} >= "opensMs")
  and ("closesMs" is null or ${ms('s."createdAt"')} < "closesMs" + ${minuteMs}::int)`;

const isWithinLimit = Prisma.sql`a.mode <> 'practice'
  and ${ms('s."createdAt"')} <= ${ms('coalesce(a."standardDeadlineAt", a."deadlineAt")')} + ${graceMs}::int`;

/**
 * By account id. A grade names the submission behind an exam's points or a homework's shares. Other homework takes the
 * last one that could have earned points. With `passFirst`, homework that is met takes its first pass instead.
 */
export async function readDeciding(
  cohort: CohortReader,
  assignment: Assignment,
  results: Results,
  { passFirst = false } = {},
): Promise<Map<string, Deciding>> {
  const asked = results.flatMap(({ id, grade: { exam, shares, state, opensMs, closesMs } }) =>
    exam?.submission === null
      ? []
      : { id, named: exam?.submission ?? shares?.submission, isMet: passFirst && state === 'met', opensMs, closesMs },
  );
  const couldEarn = couldEarnHomework(cohort, assignment);
  const rows = await readBulk<Row>(
    cohort.database,
    Prisma.sql`
      select asked.id as "accountId", last.*
      from json_to_recordset(${JSON.stringify(asked)}::text::json)
        as asked (id uuid, named uuid, "isMet" boolean, "opensMs" float8, "closesMs" float8),
      lateral (
        select s.id, s."attemptId", s.language, s.outcome, "brokenRules", progress, outline, "judgedPart",
          case when r.effect <> 'same' then json_build_object('outcome', r.outcome, 'rule', r.rule) end as regraded
        from "Submission" s join "Attempt" a on a.id = s."attemptId" left join ${regradedResult(cohort, assignment)}
        where s."accountId" = asked.id and (s.id = named or named is null and s.kata = ${assignment.kata} and ${couldEarn})
        order by case when "isMet" and coalesce(r.outcome, s.outcome) = 'passed' then s."createdAt" end,
          s."createdAt" desc, s.id desc limit 1) as last
      where ${seesWork(cohort, { attempt: Prisma.sql`last."attemptId"` })}`,
  );
  return new Map(rows.map((row) => [row.accountId, decidingSubmission(row)]));
}

const decidingSubmission = (row: Row): Deciding => ({
  id: row.id,
  language: languageSchema.parse(row.language),
  passed: (row.regraded ?? row).outcome === 'passed',
  rule: row.regraded ? row.regraded.rule : (tryIn(row).rules[0] ?? null),
});

/** Joins the result `r` of the submission `s` that counts in this assignment. */
const regradedResult = (cohort: CohortReader, { id }: Assignment): Prisma.Sql => Prisma.sql`"RegradeResult" r
  on r."cohortId" = ${cohort.id}::uuid and r.assignment = ${id} and r."submissionId" = s.id and r.effect is not null`;

export interface VersionCount {
  /** The title of the kata that some sittings asked. Null for the assignment's own. */
  otherKata: string | null;
  version: number;
  learners: number;
}

/** The versions of own katas that judged these submissions, oldest first. Only a kata with several has verdicts unpacked. */
export const countByVersion = (
  cohort: CohortReader,
  assignment: Assignment,
  deciding: readonly Deciding[],
): Promise<VersionCount[]> => cohort.database.$queryRaw`
  select case when k.slug <> ${assignment.kata} then k.listing->>'title' end as "otherKata",
    case when k.version = 1 then 1 else coalesce(r.version, (s.verdict->>'version')::int, 1) end as version,
    count(*)::int as learners
  from "Submission" s join "OwnKata" k on k.slug = s.kata left join ${regradedResult(cohort, assignment)}
  where s.id = any(${uuids(deciding.map(({ id }) => id))}) group by 1, 2 order by 1 nulls first, 2`;

/**
 * How many learners lack points and have a failure that was scored strictly. It is 0 unless the assignment also has a
 * verdict of today's kind. A failure in which a regrade found nothing to gain, or which the
 * assignment's own has judged, does not count.
 */
export async function countScoredStrictly(
  cohort: CohortReader,
  assignment: Assignment,
  results: Results,
): Promise<number> {
  if (!assignment.partial) return 0;
  const asked = results.map(({ id, grade }) => {
    const { exam, opensMs, closesMs } = grade;
    return { id, lacksPoints: lacksPoints(grade), sitting: exam?.attempt, opensMs, closesMs };
  });
  const counts = assignment.supervised ? Prisma.sql`a.id = asked.sitting` : couldEarnHomework(cohort, assignment);
  const [row] = await readBulk<{ learners: number; hasNewer: boolean | null }>(
    cohort.database,
    Prisma.sql`
      select bool_or(s."earnedStages" is not null) as "hasNewer",
        count(distinct asked.id) filter (where "lacksPoints" and ${isStrictFailure} and r.effect is null and not exists (
          select from "Regrade" where "submissionId" = s.id and "sharesCompared" and pass is null))::int as learners
      from json_to_recordset(${JSON.stringify(asked)}::text::json)
        as asked (id uuid, "lacksPoints" boolean, sitting uuid, "opensMs" float8, "closesMs" float8)
      join "Submission" s on s."accountId" = asked.id and s.kata = ${assignment.kata}
      join "Attempt" a on a.id = s."attemptId" left join ${regradedResult(cohort, assignment)}
      where ${counts} and ${seesWork(cohort, { attempt: Prisma.sql`a.id` })}`,
  );
  return row?.hasNewer ? row.learners : 0;
}

/** An own kata's stages stay once a learner has begun it, so its verdicts never lack them. */
const todaysStages = JSON.stringify(Object.fromEntries(publicKatas.all.map(({ slug, stages }) => [slug, stages])));

/**
 * By kata: how many of the cohort's graded learners have a timed failure whose verdict lacks today's stages, and
 * so earns no partial credit until a regrade. The note must end after one, so this skips a verdict that it has left
 * alone, and a crash, which may have no stages today.
 */
export async function countUnstaged(cohort: CohortReader): Promise<Map<string, number>> {
  const rows = await cohort.database.$queryRaw<{ kata: string; learners: number }[]>`
    select s.kata, count(distinct m."accountId")::int as learners
    from "Membership" m
    join "Account" learner on learner.id = m."accountId" and learner."removedAt" is null
    join "Attempt" a on a."accountId" = m."accountId" and a.mode <> 'practice'
    join "Submission" s on s."attemptId" = a.id and s."createdAt" <= a."deadlineAt" + ${graceMs} * interval '1 ms'
    where m."cohortId" = ${cohort.id}::uuid and ${sharesGrades} and s."createdAt" < coalesce(m."leftAt", 'infinity')
      and s.outcome = 'failed' and s."judgedPart" is null and not (s.outline->'stages') @> (${todaysStages}::jsonb->s.kata)
      and not exists (
        select from "Regrade" r where "submissionId" = s.id and "stagesCompared" and r.pass is null and "addedAt" is null)
    group by s.kata`;
  return new Map(rows.map(({ kata, learners }) => [kata, learners]));
}

/** By account id: the katas with a running clock, or a submission that counts but has no lasting verdict, outside its exams. */
export async function readUnfinished(cohort: CohortReader): Promise<Map<string, string[]>> {
  const rows = await cohort.database.$queryRaw<{ id: string; katas: string[] }[]>`
    select m."accountId" as id, array_agg(a.kata) as katas
    from "Membership" m join "Attempt" a on a."accountId" = m."accountId" and (a.mode <> 'practice' or a.kata in (
      select kata from "Assignment" where "cohortId" = ${cohort.id}::uuid and not timed))
    left join (
      select "attemptId", min("createdAt") as at from "Submission"
      where state in ('queued', 'running') or "rejudgeAt" is not null group by 1
    ) as unjudged on unjudged."attemptId" = a.id
    where m."cohortId" = ${cohort.id}::uuid and ${sharesGrades} and a."examCohortId" is distinct from m."cohortId"
      and (a."endedAt" is null and a.mode <> 'practice' and m."leftAt" is null or unjudged.at < coalesce(m."leftAt", 'infinity'))
    group by 1`;
  return new Map(rows.map(({ id, katas }) => [id, katas]));
}

/**
 * Earlier releases gave a folder kata's stage its share only if it held. This says whether the submission `s` has
 * such a verdict, and could earn more today. The last stage needs a pass either way.
 */
const isStrictFailure = Prisma.sql`(s."earnedStages" is null and coalesce(s.progress->'stages'->>(-2) <> 'held', false))`;
