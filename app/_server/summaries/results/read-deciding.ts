/** Finds the submission that decides each learner's grade, in one statement that unpacks no verdict. Checks no policy. */
import type { Assignment } from '#content/course/course.ts';
import { tryIn, type TryColumns } from '#content/trouble/stored-try.ts';
import { graceMs } from '#contract/attempt/attempt.ts';
import { languageSchema } from '#contract/language/languages.ts';
import { minuteMs } from '#contract/time-units.ts';
import { ms, readBulk } from '#domain/bulk-sql.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import type { Deciding, Result } from './mistakes.ts';

interface Row extends TryColumns {
  accountId: string;
  id: string;
  language: string;
  outcome: string;
}

/**
 * The conditions of content/course/scope.ts, for the submission `s` in the attempt `a`. The query must supply the
 * learner's "opensMs" and "closesMs".
 */
export const couldEarnHomework = (cohortId: string, { languages }: Assignment): Prisma.Sql => Prisma.sql`
  s.outcome <> 'internal-error' and a.mode <> 'practice'
  and (${languages.length === 0} or s.language = any(${[...languages]}::text[]))
  and (a.sitting is null or a."examCohortId" is distinct from ${cohortId}::uuid)
  and ${ms('s."createdAt"')} <= ${ms('coalesce(a."standardDeadlineAt", a."deadlineAt")')} + ${graceMs}::int
  and ("opensMs" is null or ${ms('a."startedAt"')} >= "opensMs")
  and ("closesMs" is null or ${ms('s."createdAt"')} < "closesMs" + ${minuteMs}::int)`;

/**
 * By account id. A grade names the submission behind an exam's points or a homework's shares. Other homework takes the
 * last one that could have earned points.
 */
export async function readDeciding(
  cohortId: string,
  assignment: Assignment,
  results: readonly Result[],
): Promise<Map<string, Deciding>> {
  const asked = results.flatMap(({ id, grade: { exam, shares, opensMs, closesMs } }) =>
    exam?.submission === null ? [] : { id, named: exam?.submission ?? shares?.submission, opensMs, closesMs },
  );
  const couldEarn = couldEarnHomework(cohortId, assignment);
  const rows = await readBulk<Row>(
    database(),
    Prisma.sql`
      select asked.id as "accountId", last.*
      from json_to_recordset(${JSON.stringify(asked)}::text::json) as asked (id uuid, named uuid, "opensMs" float8, "closesMs" float8),
      lateral (
        select s.id, s.language, s.outcome, "brokenRules", progress, outline, "judgedPart"
        from "Submission" s join "Attempt" a on a.id = s."attemptId"
        where s."accountId" = asked.id and s.kata = ${assignment.kata} and (s.id = named or named is null and ${couldEarn})
        order by s."createdAt" desc, s.id desc limit 1) as last`,
  );
  return new Map(rows.map((row) => [row.accountId, decidingOf(row)]));
}

const decidingOf = (row: Row): Deciding => ({
  id: row.id,
  language: languageSchema.parse(row.language),
  passed: row.outcome === 'passed',
  rule: tryIn(row).rules[0] ?? null,
});
