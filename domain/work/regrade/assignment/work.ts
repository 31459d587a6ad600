/** The submissions that an assignment's regrade judges. */
import { findAssignment, type Assignment } from '#content/course/course.ts';
import type { Language } from '#contract/language/languages.ts';
import { decodeText } from '#contract/text/codec.ts';
import { verdictSchema, type Verdict } from '#contract/verdict/verdict.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { Prisma, type AssignmentRegrade } from '#prisma/generated/client.ts';
import { cohortReader, type CohortReader, type Unrestricted } from '../../access/reader.ts';
import { isSittingIn, sharesGrades } from '../../access/sharing.ts';

const { sql } = Prisma;

/**
 * The submissions `s`, with their attempts `a`. Homework takes those of any date, language and mode, because other
 * dates or an edit may yet make them count.
 */
function workOf(cohort: CohortReader, { id, kata, supervised }: Assignment): Prisma.Sql {
  const submissions = sql`"Submission" s join "Attempt" a on a.id = s."attemptId"`;
  if (supervised) return sql`${submissions} where ${isSittingIn(cohort)} and a.assignment = ${id}`;
  return sql`${submissions} join "Membership" m on m."accountId" = s."accountId"
    where m."cohortId" = ${cohort.id}::uuid and ${sharesGrades} and s."createdAt" < coalesce(m."leftAt", 'infinity')
      and s.kata = ${kata} and (${isSittingIn(cohort)}) is not true`;
}

/** By kata, because a sitting may have asked another than the assignment's. */
export async function countWork(cohort: CohortReader, assignment: Assignment): Promise<Map<string, number>> {
  const rows = await cohort.database.$queryRaw<{ kata: string; count: number }[]>`
    select s.kata, count(*)::int from ${workOf(cohort, assignment)} group by 1`;
  return new Map(rows.map(({ kata, count }) => [kata, count]));
}

/**
 * The ids of the submissions with a verdict that the regrade has yet to judge, oldest first. With `only`, it asks about
 * that one submission, whose verdict need not be stored. Empty once the assignment is removed.
 */
export async function listLeft(
  { database }: Unrestricted,
  regrade: AssignmentRegrade,
  only?: string,
): Promise<string[]> {
  const assignment = findAssignment(await readCourse(database, regrade.cohortId), regrade.assignment);
  if (assignment === undefined) return [];
  const rows = await database.$queryRaw<{ id: string }[]>`
    select s.id from ${workOf(cohortReader(database, regrade.cohortId), assignment)}
      and ${only === undefined ? sql`s.state = 'done'` : sql`s.id = ${only}::uuid`}
      and not exists (select from "RegradeResult" where "regradeId" = ${regrade.id}::uuid and "submissionId" = s.id)
    order by s."createdAt", s.id`;
  return rows.map(({ id }) => id);
}

export interface StoredCode {
  kata: string;
  part: string | undefined;
  language: Language;
  source: string;
  /** Only at an own kata: the number of a version with the operations that it was written for. */
  contract: number | null;
  /** Undefined if it has none that today's schema can read. */
  verdict: Verdict | undefined;
}

type Row = Pick<StoredCode, 'kata' | 'language' | 'contract'> & {
  source: Uint8Array;
  verdict: unknown;
  isPart: boolean;
};

/** Undefined if its account has been erased. Earlier releases judged an attempt from memory whole, and so does this. */
export async function readCode({ database }: Unrestricted, id: string): Promise<StoredCode | undefined> {
  const [row] = await database.$queryRaw<Row[]>`
    select s.kata, s.language, s.source, s.verdict, a.contract,
      a.mode = 'from-memory' and ("judgedPart" is not null or coalesce(s.outcome, 'internal-error') = 'internal-error') as "isPart"
    from "Submission" s join "Attempt" a on a.id = s."attemptId" where s.id = ${id}::uuid`;
  if (row === undefined) return undefined;
  const { isPart, source, verdict, ...code } = row;
  const part = isPart ? publicKatas.find(code.kata)?.fromMemory?.part : undefined;
  return { ...code, part, source: decodeText(source), verdict: verdictSchema.safeParse(verdict).data };
}
