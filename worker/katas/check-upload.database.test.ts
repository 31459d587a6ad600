/** The real judge checks uploads. @slow */
import { beforeEach, expect, test } from 'vitest';
import type { FolderFiles } from '#content/folder-files/layout.ts';
import { parseExample } from '#content/opening/opening.ts';
import { readVersion } from '#domain/kata/read-version.ts';
import { zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import { database } from '#server/database.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { checkUpload } from './check-upload.ts';
import { regradeAssignment } from './regrade.ts';
import { briefly, judged, ownCourse, queued, sent, taskWorker, withRule } from './testing/own-course.ts';

withServerDatabase();
beforeEach(() => database().kataTask.deleteMany());

const withOneSolution = (files: FolderFiles): FolderFiles =>
  new Map([...files].filter(([path]) => !['mutants.json', 'solutions/acknowledged.js'].includes(path)));
const versionsOf = (kata: string) => database().kataVersion.count({ where: { kata } });

async function checked(kata: string, files: FolderFiles, ...worker: Parameters<typeof taskWorker>) {
  const task = await queued(kata, files);
  taskWorker(...worker);
  return task.reaches('done');
}

test('the counter is fit, and becomes the newest version @full', async () => {
  const { kata } = await ownCourse();
  const { lines, steps, ...task } = await checked(kata, zebraFolder(), { judge });
  expect(task).toMatchObject({ outcome: 'fit', files: null, stepsDone: steps, tries: 1 });
  // A slow machine may add a note on what verdicts cost.
  expect(lines.slice(0, steps + 1).map(({ mark }) => mark)).toEqual(Array(steps + 1).fill('good'));
  expect(lines[2]!.text).toMatch(/^The solution gossip\.ts passes with 3 seeds\./);
  expect(lines[2]!.details).toEqual([expect.stringMatching(/ s of CPU time, .* \d+ of the 256 MiB/)]);
  expect(await versionsOf(kata)).toBe(2);
});

test('an upload’s version keeps an execution only if opening.md asks for one, and a stray caption is a problem', async () => {
  const { kata } = await ownCourse();
  const opened = (text: string) => withOneSolution(zebraFolder({}, { 'opening.md': `Zebras roam.\n\n${text}` }));
  const stored = async (number: number) => parseExample((await readVersion(database(), kata, number)).opening);
  expect((await checked(kata, opened(''))).outcome).toBe('fit');
  expect(await stored(2)).toBeNull();

  const { lines } = await checked(kata, opened('<!-- execution -->\n- Event 4: A zebra arrives.'));
  expect(lines.at(-1)).toMatchObject({ mark: 'good', text: expect.stringMatching(/^The opening shows/) });
  expect(await stored(3)).toMatchObject({ steps: [{ event: 3, sentence: 'A zebra arrives.' }] });

  expect((await checked(kata, opened('<!-- execution -->\n- Event 41: It is late.'))).outcome).toBe('unfit');
  expect(await versionsOf(kata)).toBe(3);
});

const hostile: Record<string, [FolderFiles, RegExp]> = {
  loops: [withRule('for (;;);'), /line 12: The rule `never-too-high` did not finish/],
  'throws what jsonb refuses': [
    withRule(String.raw`throw new Error('a\0\ud800'.repeat(9999));`),
    /line 12: .*Error: a/,
  ],
  'forges a verdict': [withRule("return { kind: 'passed', violations: [] };"), /It returned an object/],
  'imports a module': [withRule('readFileSync;', "import { readFileSync } from 'node:fs';"), /may import only/],
  'hoards memory': [withRule('for (const all = []; ; ) all.push(new Array(1e6).fill(1));'), /memory|did not finish/],
  'takes all memory at once @full': [
    withRule('new Array(3e7).fill(0.5).concat(new Array(3e7).fill(0.5));'),
    /memory|did not finish/,
  ],
};

for (const [name, [files, message]] of Object.entries(hostile))
  test(`an upload is unfit, and the judge stays well, if its suite ${name}`, async () => {
    const { kata, learner } = await ownCourse();
    const { outcome, lines } = await checked(kata, files);
    expect(outcome).toBe('unfit');
    // Most of these suites have type errors too.
    expect(lines.slice(1).filter(({ mark }) => mark !== 'note')).toMatchObject([
      { mark: 'bad', text: expect.stringMatching(message), repeat: { file: 'solutions/acknowledged.js', seed: 1 } },
    ]);
    expect(await judged(await sent((await learner()).attempt))).toMatchObject({ kind: 'passed', version: 1 });
  });

test('the report has the suite’s type errors, which leave an upload fit', async () => {
  const { kata } = await ownCourse();
  const { outcome, lines } = await checked(kata, withOneSolution(withRule('requests[0]?.amuont;')));
  expect(outcome).toBe('fit');
  expect(lines[1]).toMatchObject({
    mark: 'note',
    text: expect.stringContaining('suite.ts has a type error'),
    details: [expect.stringMatching(/^Line 12: Property 'amuont' does not exist/)],
  });
});

test('the report begins with what was read and ignored, and the pictures pass from the upload to its version', async () => {
  const { kata } = await ownCourse();
  const { id, reaches } = await queued(kata, withOneSolution(zebraFolder()));
  const pictures = { 'ring.png': { kind: 'picture', hash: 'a', namedIn: ['prompt.md'] } };
  const remarks = { lines: [{ mark: 'note', text: 'Ignored: notes.txt.' }] };
  await database().kataTask.update({ where: { id }, data: { pictures, remarks } });
  taskWorker();
  const { lines, ...task } = await reaches('done');
  expect(lines.slice(0, 2).map(({ text }) => text)).toEqual([
    'Read: the task, the opening, 1 hint, 1 picture and 1 solution.',
    'Ignored: notes.txt.',
  ]);
  expect([task.files, task.pictures]).toEqual([null, {}]);
  expect(await database().kataVersion.findFirst({ where: { kata, number: 2 } })).toMatchObject({ pictures });
});

test('a check ends when it has used its CPU time', async () => {
  const { kata } = await ownCourse();
  const { outcome, lines, files } = await checked(
    kata,
    zebraFolder(),
    {},
    { check: checkUpload(-1), regrade: regradeAssignment() },
  );
  expect(files, 'An unfit upload stays, for its preview').not.toBeNull();
  expect([outcome, lines.at(-1)!.text]).toEqual(['unfit', expect.stringContaining('minutes of CPU time')]);
});

test('the report warns of a suite that comes near its allowance', async () => {
  const { kata } = await ownCourse();
  const slowly: typeof judge.on = (judgedKata) => {
    const own = briefly().on(judgedKata);
    return { ...own, grade: (request, _, report) => own.grade(request, _, () => report!({ share: 0.8 })) };
  };
  const { outcome, lines } = await checked(kata, withOneSolution(zebraFolder()), { judge: { ...judge, on: slowly } });
  expect(outcome).toBe('fit');
  expect(lines.at(-1)).toMatchObject({ mark: 'note', text: expect.stringContaining('80% of its allowance') });
});

test('a mutant that the judge misses leaves an upload fit, and stays on record with its version', async () => {
  const { kata } = await ownCourse();
  const { 'merge-adds': plain } = JSON.parse(zebraFolder().get('mutants.json')!) as Record<string, object>;
  const harmless = { of: 'gossip.ts', bug: 'None.', edits: [['export class Node', 'export  class Node']] };
  const mutants = JSON.stringify({ plain, harmless });
  const files = new Map([...withOneSolution(zebraFolder()), ['mutants.json', mutants]]);
  const { outcome, lines } = await checked(kata, files);
  expect(outcome).toBe('fit');
  expect(lines.map(({ text }) => text).join('\n')).toMatch(/plain .* It is hit .*\n.*harmless passes with 3 seeds/);
  const { weakSpots } = await database().kataVersion.findFirstOrThrow({ where: { kata, number: 2 } });
  expect(weakSpots).toContainEqual({ mutant: 'harmless', kind: 'missed' });
});

test('a version that would move points is unfit', async () => {
  const { kata, learner } = await ownCourse();
  await learner();
  const { outcome, lines } = await checked(kata, withOneSolution(zebraFolder({ minutes: 30 })));
  expect([outcome, lines.at(-1)!.text]).toEqual(['unfit', expect.stringContaining('limit of 20 minutes')]);
  expect(await versionsOf(kata)).toBe(1);
});

test('the report notes a new contract, and the programs in Go that a worker leaves out', async () => {
  const { kata } = await ownCourse();
  const files = zebraFolder({ nodes: { min: 2, max: 3 } }, { 'solutions/gossip.go': 'package solution' });
  const { outcome, lines } = await checked(kata, withOneSolution(files));
  expect(outcome).toBe('fit');
  expect([lines[1], lines.at(-1)]).toMatchObject([
    { mark: 'note', text: expect.stringContaining('Not checked: gossip.go.') },
    { mark: 'note', text: expect.stringContaining('keep the earlier version') },
  ]);
});
