/** Stores and reads an archived cohort's grades, in a fixed number of statements. */
import type { Assignment } from '#content/course/course.ts';
import { gradeAdjustments } from '#content/course/enrolment.ts';
import { hiddenGrade } from '#content/course/grade.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { isAmong } from '../bulk-sql.ts';
import { readEnrolments } from '../work/access/enrolments.ts';
import { cohortReader, type CohortReader } from '../work/access/reader.ts';
import { readGrades, type GradedLearner } from '../work/standing/grades.ts';
import { finalGradesSchema, type StoredGrades } from './final-format.ts';

export interface FinalGrades {
  course: { assignments: readonly Pick<Assignment, 'id' | 'kata' | 'title' | 'points'>[]; zone: string };
  /** When the cohort was archived, in ms since 1970. */
  atMs: number;
  /** By account id. */
  learners: ReadonlyMap<string, Pick<GradedLearner, 'grades' | 'leftMs'>>;
}

/** Keeps the grades of those who agreed that they stay, and every exam that was sat. The caller must hold the cohort's lock. */
export async function keepFinalGrades(
  transaction: Prisma.TransactionClient,
  cohortId: string,
  at: Date,
): Promise<void> {
  const { course, learners } = await readGrades(cohortReader(transaction, cohortId));
  const rows = [...learners].map(([id, { grades, leftMs }]) => {
    const stored: StoredGrades = { version: 1, atMs: at.getTime(), zone: course.zone, leftMs, grades };
    const exams = { ...stored, grades: grades.map((grade) => (grade.exam ? grade : hiddenGrade(grade))) };
    const hasSat = grades.some(({ exam }) => exam?.attempt);
    // The schema drops every field that it does not name.
    return { id, grades: finalGradesSchema.parse(stored), exams: hasSat ? finalGradesSchema.parse(exams) : null };
  });
  await transaction.$executeRaw`
    update "Membership" set "finalGrades" = case when "gradesStaySince" is null then kept.exams else kept.grades end
    from jsonb_to_recordset(${JSON.stringify(rows)}::jsonb) as kept(id uuid, grades jsonb, exams jsonb)
    where "cohortId" = ${cohortId}::uuid and "accountId" = kept.id`;
}

export async function dropFinalGrades(transaction: Prisma.TransactionClient, cohortId: string): Promise<void> {
  await transaction.$executeRaw`
    update "Membership" set "finalGrades" = null where "cohortId" = ${cohortId}::uuid and "finalGrades" is not null`;
}

/**
 * Null if the cohort has none: it is open, an earlier version archived it, or nobody's grades stay. `among` narrows the
 * learners to some accounts.
 */
export async function readFinalGrades(cohort: CohortReader, among?: readonly string[]): Promise<FinalGrades | null> {
  const stored = await readStored(cohort, Prisma.sql`and ${isAmong('"accountId"', among)}`);
  // Any learner's grades describe the course, so another's will do if these accounts have none.
  const [first] = stored.length > 0 ? stored : await readStored(cohort, Prisma.sql`limit 1`);
  if (first === undefined) return null;
  // Nobody can add or undo an adjustment while the cohort is archived.
  const enrolments = await readEnrolments(cohort, first.zone, among);
  const learners = stored.map(({ id, grades, leftMs }) => {
    const learner = enrolments.get(id);
    const whole = grades.map((grade) => ({
      ...grade,
      adjustments: learner && !grade.hidden ? gradeAdjustments(grade, learner) : [],
    }));
    return [id, { grades: whole, leftMs }] as const;
  });
  const assignments = first.grades.map(({ assignment: id, kata, title, outOf }) => ({
    id,
    kata,
    title,
    points: outOf,
  }));
  return { course: { assignments, zone: first.zone }, atMs: first.atMs, learners: new Map(learners) };
}

async function readStored({ database, id: cohortId }: CohortReader, narrowing: Prisma.Sql) {
  const rows = await database.$queryRaw<{ id: string; text: string }[]>`
    select "accountId" as id, "finalGrades"::text as text from "Membership"
    where "cohortId" = ${cohortId}::uuid and "finalGrades" is not null ${narrowing}`;
  return rows.map(({ id, text }) => ({ id, ...finalGradesSchema.parse(JSON.parse(text)) }));
}
