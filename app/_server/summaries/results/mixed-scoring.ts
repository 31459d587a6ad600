/** Finds out whether an assignment's partial credit rests on both kinds of verdict. Checks no policy. */
import type { Assignment } from '#content/course/course.ts';
import { readBulk } from '#domain/bulk-sql.ts';
import { isStrictFailure } from '#domain/regrade/strict-failure.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { lacksPoints, type Result } from './mistakes.ts';
import { couldEarnHomework } from './read-deciding.ts';

/**
 * How many learners lack points and have a failure that was scored strictly. It is 0 unless the assignment also has a
 * verdict of today's kind. A failure in which a regrade found nothing to gain does not count.
 */
export async function countScoredStrictly(
  cohortId: string,
  assignment: Assignment,
  results: readonly Result[],
): Promise<number> {
  if (!assignment.partial) return 0;
  const asked = results.map(({ id, grade }) => {
    const { exam, opensMs, closesMs } = grade;
    return { id, lacksPoints: lacksPoints(grade), sitting: exam?.attempt, opensMs, closesMs };
  });
  const counts = assignment.supervised ? Prisma.sql`a.id = asked.sitting` : couldEarnHomework(cohortId, assignment);
  const [row] = await readBulk<{ learners: number; hasNewer: boolean | null }>(
    database(),
    Prisma.sql`
      select bool_or(s."earnedStages" is not null) as "hasNewer",
        count(distinct asked.id) filter (where "lacksPoints" and ${isStrictFailure} and not exists (
          select from "Regrade" r where r."submissionId" = s.id and r."sharesCompared" and r.pass is null))::int as learners
      from json_to_recordset(${JSON.stringify(asked)}::text::json)
        as asked (id uuid, "lacksPoints" boolean, sitting uuid, "opensMs" float8, "closesMs" float8)
      join "Submission" s on s."accountId" = asked.id and s.kata = ${assignment.kata}
      join "Attempt" a on a.id = s."attemptId"
      where ${counts}`,
  );
  return row?.hasNewer ? row.learners : 0;
}
