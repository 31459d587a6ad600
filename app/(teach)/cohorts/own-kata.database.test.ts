/** A cohort's own kata in its instructors' pages and files. */
import Papa from 'papaparse';
import { readSheet } from 'read-excel-file/node';
import { beforeAll, expect, it, vi } from 'vitest';
import { addOwnVersion, secretWord, zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { archiveCohort } from '#server/cohorts/cohort/cohorts.ts';
import { database } from '#server/database.ts';
import { clientOf } from '#server/entrances/api/testing/client.ts';
import { selectOptionalBoard } from '#server/summaries/board/select-board.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { afterExam, fileOf, ownRule, ownSource, readAfterExam, someOwnTerm } from '../testing/own-term.ts';
import ResultsPage from './[id]/assignments/[assignment]/page.tsx';
import MarkingPage from './[id]/exams/[assignment]/[account]/page.tsx';
import RoomPage from './[id]/exams/[assignment]/page.tsx';
import LearnerPage from './[id]/learners/[account]/page.tsx';
import CohortPage from './[id]/page.tsx';
import RulePage from './[id]/rules/[kata]/[rule]/page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

type Term = Awaited<ReturnType<typeof someOwnTerm>>;
let term: Term;
beforeAll(async () => {
  term = await someOwnTerm();
});

const read = (page: Parameters<typeof readAfterExam>[0], params: Record<string, string> = {}, href?: string) =>
  readAfterExam(page, term.instructor, { params: { id: term.cohortId, ...params }, href });

async function linesOf(file: string, { instructor, cohortId }: Term = term): Promise<Record<string, string>[]> {
  const text = await (await fileOf(instructor, cohortId, file)).text();
  return Papa.parse<Record<string, string>>(text, { header: true, skipEmptyLines: true }).data;
}

it('the board gives partial credit on an own kata, and says who is stuck on which of its rules', async () => {
  const { columns, rows, lesson } = (await afterExam(() => selectOptionalBoard(term.instructor, term.cohortId)))!;
  expect(columns.map(({ title }) => title)).toEqual(['Final', 'Zebras']);
  expect(rows.map(({ work }) => work!.cells.map(({ points }) => points).join())).toEqual(['40,10', '24,4']);
  expect(rows[1]!.work!.stuck[0]!.why).toBe('Zebra census: each of the last 4 tries broke “Each zebra counts once”.');
  expect(lesson!.rules).toMatchObject([{ rule: ownRule, title: 'Each zebra counts once', still: 1 }]);
});

it('an address sorts the board by an own kata’s column', async () => {
  const { each } = await read(CohortPage, {}, `/?sort=-${term.exam}`);
  expect(each('tr').flatMap((row) => /^(Ada|Ben)/.exec(row)?.[1] ?? [])).toEqual(['Ben', 'Ada']);
});

it('the results and the room show an own kata’s points, rules and stages', async () => {
  const homework = await read(ResultsPage, { assignment: term.kata });
  expect(homework.facts()).toMatchObject({ Median: '7 of 10' });
  expect(homework.each('li')).toContain('3 of 5Duplicated messages1 learner');
  const exam = await read(ResultsPage, { assignment: term.exam });
  expect(exam.text).toContain('Each zebra counts once 1 learner, 16 points lost Ben 24');
  expect((await read(RoomPage, { assignment: term.exam })).text).toMatch(/Zebra census.*Ben.*24 of 40 points/);
});

it('an instructor marks an exam on an own kata beside the learner’s code', async () => {
  const page = await read(MarkingPage, { assignment: term.exam, account: term.ben.id });
  expect(page.facts()).toMatchObject({ Points: '24 of 40' });
  expect(page.text).toContain(ownSource);
});

it('a learner’s page names an own kata, its stage, its hint and its rule', async () => {
  const { text, targetsOf } = await read(LearnerPage, { account: term.ben.id });
  for (const words of ['Stuck on “Each zebra counts once”', 'Zebras: Lost messages', 'Hint 1: Count zebras per node'])
    expect(text).toContain(words);
  expect(targetsOf('Zebra census 2')).toEqual([expect.stringContaining(`?kata=${term.kata}`)]);
  expect((await read(LearnerPage, { account: term.ada.id })).text).toContain('0 of 5 met');
});

it('every gradebook file and the API have the same points', async () => {
  expect(await linesOf('gradebook.csv')).toMatchObject([
    { name: 'Ada', total: '50', zebra_census_points: '10', zebra_census__2_points: '40' },
    { name: 'Ben', total: '28', zebra_census_points: '4', zebra_census__2_points: '24' },
  ]);
  for (const platform of ['canvas', 'moodle', 'brightspace'])
    expect(Object.values((await linesOf(`gradebook-${platform}.csv`)).at(-1)!).join()).toMatch(/,4,24(,#)?$/);
  const workbook = await fileOf(term.instructor, term.cohortId, 'gradebook.xlsx');
  const ben = (await readSheet(Buffer.from(await workbook.arrayBuffer()))).at(-1)!;
  expect(ben.filter((cell) => typeof cell === 'number')).toEqual([28, 4, 24]);

  const { body } = await (await clientOf(term.instructor, 'read')).ask(`/cohorts/${term.cohortId}/gradebook`);
  expect(body.assignments).toMatchObject([{ kataName: 'zebra-census' }, { kataName: 'zebra-census' }]);
  expect(body.items).toContainEqual(expect.objectContaining({ name: 'Ben', total: 28 }));
});

it('the long exports name an own kata and its version, and the matrix gives it columns', async () => {
  const named = { kata: term.kata, kata_name: 'zebra-census' };
  expect((await linesOf('attempts.csv')).at(-1)).toMatchObject(named);
  expect((await linesOf('submissions.csv')).at(-1)).toMatchObject({
    ...named,
    kata_version: '1',
    broken_rules: ownRule,
  });
  expect(await linesOf('matrix.csv')).toMatchObject([
    { requirements_met: '0', zebra_census_passed: 'true' },
    { zebra_census_passed: 'false', zebra_census_tries: '8' },
  ]);
});

it('an own kata’s columns in the matrix keep their released positions, before those of our later katas', async () => {
  const columns = Object.keys((await linesOf('matrix.csv'))[0]!).filter((name) => name.endsWith('_passed'));
  const own = columns.indexOf('zebra_census_passed');
  expect(columns.slice(own - 1, own + 2)).toEqual([
    'quorum_register_passed',
    'zebra_census_passed',
    'dojo__exactly_once_link_passed',
  ]);
});

it('a rule keeps its page after a new version has dropped it', async () => {
  await addOwnVersion(database(), term.kata, zebraFolder());
  const page = await read(RulePage, { kata: term.kata, rule: ownRule });
  expect(page.each('h1')).toEqual(['Each zebra counts once']);
  expect(page.facts()).toMatchObject({ 'Not fixed': '1' });
  expect((await read(CohortPage)).text).toContain('Constructor');
  await expect(read(RulePage, { kata: term.kata, rule: 'toString' })).rejects.toThrow('404');
});

it('an archived cohort’s gradebook keeps the kata’s name', async () => {
  await afterExam(() => archiveCohort(term.instructor, term.cohortId, true));
  expect((await read(CohortPage)).text).toMatch(secretWord);
  expect((await linesOf('gradebook.csv')).at(-1)).toMatchObject({ zebra_census__2_points: '24' });
});

it('a hostile title starts no formula, and a name of ours takes none of our columns', async () => {
  const hostile = await someOwnTerm({ slug: 'raft-election' }, '=cmd|<b>"x";@y');
  for (const file of ['matrix', 'gradebook', 'gradebook-canvas', 'gradebook-moodle', 'gradebook-brightspace']) {
    const cells = (await linesOf(`${file}.csv`, hostile)).flatMap((line) => Object.entries(line).flat());
    expect(cells.filter((cell) => /^[=@]/.test(cell))).toEqual([]);
  }
  expect((await linesOf('matrix.csv', hostile))[1]!['stuck']).toMatch(/^'=cmd/);
  const columns = Object.keys((await linesOf('gradebook.csv', hostile))[0]!);
  expect(columns.filter((name) => name.endsWith('_late'))).toEqual(
    [hostile.kata, hostile.exam].map((id) => `${id.replaceAll('-', '_')}_late`),
  );
});
