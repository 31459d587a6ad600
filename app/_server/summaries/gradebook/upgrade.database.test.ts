// @slow
/** An upgrade lowers nobody's points, and makes nobody late. */
import { readFile } from 'node:fs/promises';
import Papa from 'papaparse';
import { expect, onTestFinished, test, vi } from 'vitest';
import { withClock } from '#domain/clock.ts';
import { decodeAnalysis } from '#domain/writing/texts.ts';
import { createPrisma } from '#prisma/client.ts';
import { releasedDatabase } from '#prisma/testing/released-database.ts';
import { query } from '#prisma/testing/tables.ts';
import { applyMigrations } from '#prisma/upgrade/migrate.ts';
import { database } from '#server/database.ts';
import { someActor } from '#server/testing/database.ts';
import { selectGradebookFile } from './files.ts';
import { selectGradebook } from './select-gradebook.ts';

const cohortId = '01a2bfc7-e825-711b-bba0-a211b9969128';
const examCohortId = '01a2cde9-a7e8-7235-91e3-7eada8d84a46';
const ada = `(select "accountId" from "Invitation" where "studentId" = '007101' and "cohortId" = '${cohortId}')`;

const rowsIn = (csv: string) => Papa.parse<Record<string, string>>(csv.trim(), { header: true }).data;

/** `statements` change the release's data first. */
async function upgrade(release: string, statements: readonly string[] = []): Promise<void> {
  const url = await releasedDatabase(release);
  for (const statement of statements) await query(url, statement);
  await applyMigrations(url, null);
  const client = createPrisma(url, 'site');
  vi.stubGlobal('quorumDojoDatabase', client);
  onTestFinished(async () => {
    vi.unstubAllGlobals();
    await client.$disconnect();
  });
}

async function gradebookOf(cohort: string, day = '2027-01-01') {
  const operator = await someActor(true);
  const file = await withClock(new Date(day), () => selectGradebookFile(operator, cohort, 'gradebook.csv'));
  if ('message' in file) throw new Error(file.message);
  return rowsIn(await new Response(file.body).text());
}

async function gradebookAfterUpgrade(...statements: string[]) {
  await upgrade('0bcd02d5', statements);
  return gradebookOf(cohortId);
}

/** Each cohort's id, by the file that holds its gradebook. */
const fourthGradebooks = {
  '92a27e30-gradebook-homework.csv': cohortId,
  '92a27e30-gradebook-exam.csv': examCohortId,
  '92a27e30-gradebook-archived.csv': '01a2cdf3-5cff-779e-8a7b-c27344575322',
};
const fifthGradebooks = { ...fourthGradebooks, '987528bb4-gradebook.csv': '01a2e11f-89f3-74be-98fe-5def9c56f37f' };

test.for([
  ['92a27e30', '2027-01-01', fourthGradebooks],
  ['987528bb4', '2027-01-05', fifthGradebooks],
] as const)('%s’s gradebooks stay as released', async ([release, day, gradebooks]) => {
  await upgrade(release);
  for (const [file, id] of Object.entries(gradebooks)) {
    const released = await readFile(`prisma/testing/released/${file}`, 'utf8');
    expect(await gradebookOf(id, day), file).toEqual(rowsIn(released));
  }
});

test('a running exam goes on, and 92a27e30’s adjustments survive an edit of their assignments', async () => {
  await upgrade('92a27e30', [
    `update "Attempt" set "endedAt" = null, "end" = null, "deadlineAt" = '2027-01-01 00:30Z'
    where sitting = 1 and "accountId" = (select id from "Account" where email = 'rae@example.org')`,
  ]);
  const rowOf = async (name: string) => (await gradebookOf(examCohortId)).find((row) => row['name'] === name);
  const running = await database().attempt.findMany({ where: { examCohortId, endedAt: null } });
  expect(running).toMatchObject([{ assignment: 'raft-election' }]);
  expect(await rowOf('Rae Rowan')).toMatchObject({ note: 'Raft leader election: exam in progress' });

  const edit = (kata: string, data: object) =>
    database().assignment.updateMany({ where: { cohortId: examCohortId, kata }, data });
  expect(await rowOf('Quin Quince')).toMatchObject({ election_on_etcd_points: '7.25' });
  await edit('election-on-etcd', { title: 'Leases', points: 20 });
  expect(await rowOf('Quin Quince')).toMatchObject({ election_on_etcd_points: '14.5' });
  await edit('payments-on-redis', { title: 'Redis' });
  expect(await rowOf('Pia Pine')).toMatchObject({ payments_on_redis_late: 'no', note: 'Redis: personal due time' });
});

test('0bcd02d5’s gradebook stays as released, except that extra time is no longer late', async () => {
  const released = rowsIn(await readFile('prisma/testing/released/0bcd02d5-gradebook.csv', 'utf8'));
  released.find(({ name }) => name === 'Ivo Ivy')!['payments_on_redis_late'] = 'no';
  const rows = await gradebookAfterUpgrade();
  expect(Object.keys(rows[0]!)).toEqual(Object.keys(released[0]!));
  expect(rows).toEqual(released.map((row) => ({ ...row, note: expect.stringContaining(row['note']!) })));

  const archived = await database().cohort.findFirstOrThrow({ where: { archivedAt: { not: null } } });
  expect(await selectGradebook(await someActor(true), archived.id)).toMatchObject({ kind: 'refused' });
});

const instructorOf = (cohorts: string) =>
  `select "accountId" from "Membership" where role = 'instructor' and ${cohorts}`;
const ours = instructorOf(`"cohortId" = '${cohortId}'`);
const theirs = instructorOf(`"accountId" not in (${ours})`);
const joinsTheirs = `insert into "Membership" ("cohortId", "accountId", role, "joinedAt")
  select id, ${ada}, 'learner', '2020-01-01' from "Cohort" on conflict do nothing`;

const reviewAll = (reviewers: string, outcome: string, day: number) => `
  insert into "Review" (id, "writingId", "reviewerId", "selfAssessed", outcome, marks, remarks, reasons, "createdAt")
  select gen_random_uuid(), id, (${reviewers} limit 1), false, '${outcome}', '{}', '[]', 'No.', '2026-12-${day}'
  from "Writing" where "accountId" = ${ada}`;

test.for([
  [
    'a return that another cohort overruled costs nothing',
    [reviewAll(ours, 'returned', 30), reviewAll(theirs, 'accepted', 31)],
    '100',
  ],
  ['another cohort’s return gives the points back', [reviewAll(theirs, 'returned', 30)], '100'],
  [
    'the cohort’s own last return still counts',
    [reviewAll(theirs, 'accepted', 30), reviewAll(ours, 'returned', 31)],
    '40',
  ],
] as const)('%s', async ([, reviews, total]) => {
  expect((await gradebookAfterUpgrade(joinsTheirs, ...reviews))[0]).toMatchObject({ name: 'Ada Alder', total });
});

test('a missing sentence makes nobody late in a course that had no points', async () => {
  const sentences = `select id from "Writing" where kind = 'explanation'`;
  const [row] = await gradebookAfterUpgrade(
    `update "Assignment" set points = 1`,
    `delete from "Review" where "writingId" in (${sentences})`,
    `delete from "Writing" where id in (${sentences})`,
  );
  expect(row).toMatchObject({ idempotent_payments_points: '0', idempotent_payments_late: 'no' });
});

test('analyses and arguments from before claims and marks keep their rules, and every text opens', async () => {
  const kata = 'idempotent-payments';
  await upgrade('92a27e30', [`update "Assignment" set partial = true where kata = '${kata}'`]);
  const assignments = await database().assignment.findMany({ where: { kata, examMinutes: null } });
  expect(new Set(assignments.map(({ beforeMarks }) => beforeMarks))).toEqual(new Set([true]));
  const analyses = await database().writing.findMany({ where: { kind: 'analysis' }, include: { attempt: true } });
  expect(new Set(analyses.map(({ attempt }) => attempt!.beforeClaims))).toEqual(new Set([true]));
  for (const { text } of analyses) expect(decodeAnalysis(text).claims).toBeUndefined();
});
