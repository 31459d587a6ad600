import Papa from 'papaparse';
import { expect, test } from 'vitest';
import { selectOptionalPlace } from '#server/cohorts/cohort/learner-place.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { selectOptionalExport } from '../export/select-export.ts';
import { selectLearnerSheet } from '../learner/sheet.ts';
import { exportCaveats } from './caveats.ts';
import { isGradebookFile, selectGradebookFile } from './files.ts';
import { selectGradebook } from './select-gradebook.ts';
import { etcd, explain, pass, raft, someTerm } from './testing/term.ts';

withServerDatabase();

type Term = { instructor: Actor; cohortId: string };

/** These columns of gradebook.csv, a line per row. */
async function exported({ instructor, cohortId }: Term, ...columns: string[]): Promise<string[]> {
  const file = await selectGradebookFile(instructor, cohortId, 'gradebook.csv');
  if ('message' in file) throw new Error(file.message);
  const text = await new Response(file.body).text();
  const { data } = Papa.parse<Record<string, string>>(text, { header: true, skipEmptyLines: true });
  return data.map((row) => columns.map((column) => row[column]).join('|'));
}

async function caveats({ instructor, cohortId }: Term) {
  const found = await selectGradebook(instructor, cohortId);
  return found.kind === 'found' && exportCaveats(found.gradebook);
}

test('lateness goes by when the work was submitted, and points by what an instructor accepted', async () => {
  const term = await someTerm();
  const inTime = '2020-10-25T22:59:59Z';
  const tooLate = '2020-10-25T23:00:00Z';
  const work = async (name: string, passedAt: string, reviewer: (learner: Actor) => Actor | undefined) => {
    const learner = await term.member(name);
    await pass(learner, raft, passedAt);
    await explain(learner, '2020-10-01T10:00Z', reviewer(learner));
    return learner;
  };
  await pass(await work('Ada', inTime, () => term.instructor), etcd, '2020-12-24T10:00Z');
  await work('Ben', tooLate, () => term.instructor);
  await work('Cy', inTime, () => undefined);
  await work('Di', inTime, (herself) => herself);
  await term.member('Ed');
  expect(await exported(term, 'name', 'total', 'raft_election_met_at', 'raft_election_late', 'note')).toEqual([
    'Ada|25|2020-10-25T23:59:00|no|',
    'Ben|20|2020-10-26T00:00:00|yes|',
    'Cy|0||no|awaiting review, Raft leader election: lacks only a review',
    'Di|0||no|awaiting review, Raft leader election: lacks only a review',
    'Ed|0||yes|',
  ]);
  expect(await caveats(term)).toMatchObject({
    awaitingReview: [{ name: 'Cy' }, { name: 'Di' }],
    ungraded: 0,
    withoutId: [],
    offRoster: [],
    formulaLike: [],
    clashes: [],
  });
});

test('everyone on the roster has a row, and a row without grades says why', async () => {
  const term = await someTerm();
  const unlistedAt = new Date();
  const leftAt = new Date();
  const enrol = async (name: string, id: string, place = {}, invitation = {}) => {
    const learner = await term.member(`the nickname of ${name}`, place);
    await pass(learner, etcd, '2020-10-01T10:00Z');
    await term.invite(name, id, { accountId: learner.id, ...invitation });
    return learner;
  };
  const ada = await enrol('Ada', '001');
  await term.invite('Ada’s old entry', '000', { accountId: ada.id, unlistedAt });
  await enrol('Ben', '002', { sharesSince: null });
  await enrol('Cy', '003', { leftAt });
  await enrol('Di', '004', {}, { unlistedAt });
  await term.invite('Ed', '005');
  await term.member('Flo');
  await term.invite('Gus', '006', { email: 'gus@uni.test', accountId: (await term.member('Gus Grissom')).id });
  await term.invite('Dropped before joining', '007', { unlistedAt });
  await enrol('Dropped and gone', '008', { leftAt }, { unlistedAt });
  await enrol('Now an instructor', '009', { role: 'instructor' });
  for (const { id } of [await enrol('Removed', '010'), await enrol('Left, then removed', '011', { leftAt })])
    await database().account.update({ where: { id }, data: { removedAt: new Date() } });
  expect(await exported(term, 'student_id', 'section', 'name', 'total', 'raft_election_late', 'note')).toEqual([
    '001|A|Ada|5|yes|',
    '002|A|Ben|||not shared',
    '003|A|Cy|||left',
    '004|A|Di|5|yes|not on the roster',
    '005|A|Ed|||not joined',
    '||Flo|0|yes|not on the roster',
    '006|A|Gus Grissom|0|yes|',
  ]);
  expect((await exported(term, 'email'))[0]).toBe('s001@uni.test');
  expect(await caveats(term)).toMatchObject({ awaitingReview: [], left: [], ungraded: 3, withoutId: [], clashes: [] });
});

test('a learner’s page shows their row, and nothing from another cohort', async () => {
  const term = await someTerm();
  const other = await someTerm();
  const ada = await term.member('Ada');
  await term.invite('Ada', '001', { accountId: ada.id });
  await pass(ada, etcd, '2020-10-01T10:00Z');
  const place = { cohortId: other.cohortId, accountId: ada.id };
  await database().membership.create({ data: { ...place, role: 'learner', sharesSince: new Date() } });
  await database().assignment.deleteMany({ where: { cohortId: other.cohortId } });
  const sheetIn = async ({ instructor, cohortId }: Term) =>
    selectLearnerSheet(instructor, (await selectOptionalPlace(instructor, cohortId, ada.id))!);
  const grades = [
    { kata: raft, points: 0, outOf: 20, lateness: 'overdue' },
    { kata: etcd, points: 5, outOf: 5, submittedMs: Date.parse('2020-10-01T10:00Z') },
  ];
  expect(await sheetIn(term)).toMatchObject({ entry: { studentId: '001' }, course: { grades } });
  expect(await sheetIn(other)).toMatchObject({
    entry: null,
    course: { grades: Array(4).fill({ points: 0, outOf: 1 }) },
  });
  expect(await exported(other, 'student_id', 'total', 'points_possible')).toEqual(['|0|4']);
});

test('the matrix measures the completion standard, even in katas and languages that are not set', async () => {
  const { instructor, cohortId, ...term } = await someTerm();
  const ada = await term.member('Ada');
  for (const kata of [raft, 'election-on-zookeeper']) await pass(ada, kata, '2020-10-01T10:00Z');
  await database().cohort.update({ where: { id: cohortId }, data: { languages: ['python'] } });
  const matrix = () =>
    selectOptionalExport(instructor, cohortId, 'matrix.json').then((file) => new Response(file!.body).json());
  const withCourse: unknown = await matrix();
  expect(withCourse).toMatchObject([{ requirements_met: 1, election_on_zookeeper_passed: true }]);
  await database().assignment.deleteMany({ where: { cohortId } });
  await database().cohort.update({ where: { id: cohortId }, data: { languages: [] } });
  expect(await matrix()).toEqual(withCourse);
});

test('only a cohort’s managers get its gradebook, and not if it was archived without final grades', async () => {
  const { instructor, cohortId, ...term } = await someTerm();
  const fileFor = (actor: Actor) => selectGradebookFile(actor, cohortId, 'gradebook.xlsx');
  for (const actor of [await term.member('Ada'), (await someTerm()).instructor])
    expect(await fileFor(actor)).toEqual({ kind: 'refused', message: 'Cohort not found.' });
  expect(await fileFor(await someActor(true))).toMatchObject({ name: 'autumn-gradebook.xlsx' });
  expect(['gradebook.json', 'constructor', 'gradebook.csv\n'].filter(isGradebookFile)).toEqual([]);
  await database().cohort.update({ where: { id: cohortId }, data: { archivedAt: new Date() } });
  expect(await fileFor(instructor)).toMatchObject({ kind: 'refused', message: expect.stringContaining('archived') });
});
