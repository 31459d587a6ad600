/** What a from-memory attempt or an exam hides. Every query that returns old work checks this first. */
import { cache } from 'react';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { listExamHidings, nearExams, type ExamDue, type NearExams } from './due-exams.ts';
import { closingOf, type Hiding } from './policy.ts';

/**
 * At most one per kata. An attempt counts as open until its row says otherwise, so nothing has been revealed if time is
 * granted at the last moment. Read once per page.
 */
export const listHidings = (reader: { id: string }): Promise<Hiding[]> => readHidings(reader.id);

const readHidings = cache(async (accountId: string): Promise<Hiding[]> => {
  const [row] = await database().$select<[HidingRow]>`select ${hidingColumn(accountId)}`;
  return hidingsFrom(accountId, row);
});

/** The exam that closes this kata until the reader, or everyone, has sat it. */
export const selectDueExam = async (reader: { id: string }, kata: string): Promise<ExamDue | undefined> =>
  (await listHidings(reader)).filter((hiding) => hiding.kind === 'exam-due').find((hiding) => hiding.kata === kata);

interface StoredAttempt {
  kind: 'from-memory' | 'sitting' | 'trial';
  kata: string;
  attempt: string;
  since: string;
  fromMemory: boolean;
}

export interface HidingRow {
  hiding: { attempts: StoredAttempt[] | null; exams: NearExams };
}

/** With `hidingsFrom`, this is `listHidings` within a statement that a hot route makes anyway. */
export const hidingColumn = (accountId: string): Prisma.Sql => Prisma.sql`json_build_object(
  'exams', ${nearExams(accountId)},
  'attempts', (
    select json_agg(json_build_object('kata', kata, 'attempt', id, 'since', "startedAt", 'fromMemory', mode = 'from-memory',
      'kind', case when sitting is not null then 'sitting' when "examCohortId" is not null then 'trial' else 'from-memory' end))
    from "Attempt" where "accountId" = ${accountId}::uuid and "endedAt" is null
      and (mode = 'from-memory' or "examCohortId" is not null))) as hiding`;

/** A sitting hides more than all the others together, so it replaces them. */
export async function hidingsFrom(accountId: string, { hiding }: HidingRow): Promise<Hiding[]> {
  const open: Hiding[] = (hiding.attempts ?? []).map((one) => ({ ...one, since: new Date(one.since) }));
  const sitting = open.find(({ kind }) => kind === 'sitting');
  if (sitting) return [sitting];
  const due = await listExamHidings(accountId, hiding.exams);
  return [...due, ...open.filter((one) => !due.some(({ kata }) => kata === one.kata))];
}

/** `maySeeOldWork` as a condition on attempts. */
export const seenAttempts = (hidings: readonly Hiding[]): Prisma.AttemptWhereInput => ({
  NOT: closingOf(hidings).map((hiding) => ({
    ...(hiding.kind !== 'sitting' && { kata: hiding.kata }),
    ...(hiding.kind !== 'exam-due' && { id: { not: hiding.attempt } }),
  })),
});

/**
 * Lists what `maySeeOldWork` allows, in one statement unless an exam is due. `read` must apply the condition `seen` to
 * its `"Submission"`, and select `column`.
 */
export async function readSeenSubmissions<Row>(
  accountId: string,
  read: (seen: Prisma.Sql, column: Prisma.Sql) => Promise<(Row & { near?: NearExams })[]>,
): Promise<Row[]> {
  const seen = Prisma.sql`not exists (
    select from "Attempt" as hiding
    where hiding."accountId" = ${accountId}::uuid and hiding."endedAt" is null and hiding.id <> "Submission"."attemptId"
      and (hiding.sitting is not null
        or hiding.mode = 'from-memory' and hiding."examCohortId" is null and hiding.kata = "Submission".kata))`;
  const column = Prisma.sql`${nearExams(accountId)} as near`;
  const all = await read(seen, column);
  const near = all[0]?.near;
  const closed = near ? (await listExamHidings(accountId, near)).map(({ kata }) => kata) : [];
  const rows =
    closed.length === 0 ? all : await read(Prisma.sql`${seen} and "Submission".kata <> all(${closed}::text[])`, column);
  for (const row of rows) delete row.near;
  return rows;
}
