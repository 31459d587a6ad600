/** What learners have opened and reached, when their kata gets a version with other hints and steps. */
import { expect, it } from 'vitest';
import { encodeFiles } from '#domain/kata/stored-files.ts';
import { hint, lessonFolder, step, submissionAtStep } from '#domain/kata/testing/lesson-folder.ts';
import { addOwnKata, addOwnVersion } from '#domain/kata/testing/own-kata.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { compareLessons } from '#domain/work/submission/comparison.ts';
import { listSubmissions } from '#domain/work/submission/list.ts';
import { selectOptionalSubmission } from '#domain/work/submission/submission.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { noteHint } from '#server/work/attempt/requests.ts';
import { someEditor } from '../assignment/testing/editor.ts';

withServerDatabase();

const folder = (hints: string, steps = 'a b') =>
  lessonFolder(
    hints.split(' ').map(hint),
    steps.split(' ').map((title) => step(title)),
  );

async function somePractice() {
  const { cohort, instructor: actor } = await someEditor();
  const kata = await addOwnKata(database(), cohort, folder('a b c'));
  const attempt = await someAttempt(database(), actor.id, { kata, contract: 1 });
  return {
    actor,
    kata,
    attempt,
    upload: (files: ReturnType<typeof folder>) => addOwnVersion(database(), kata, files),
    open: (number: number, version?: number) => noteHint(actor, { attempt: attempt.id, hint: number, version }),
    async opened() {
      const uses = await database().hintUse.findMany({ where: { attemptId: attempt.id }, orderBy: { hint: 'asc' } });
      return uses.map((use) => use.hint);
    },
  };
}

it('an opened hint moves with its title, and a withdrawn one still counts but never becomes another', async () => {
  const { upload, open, opened } = await somePractice();
  await open(1);
  await open(2);
  await upload(folder('x a b c'));
  expect(await opened()).toEqual([2, 3]);
  await upload(folder('b c'));
  expect(await opened()).toEqual([1, 4]);
  await upload(folder('b c v w y z'));
  expect(await opened()).toEqual([1, 8]);
});

it.each([
  ['hints.md', new Map([...folder('a b c')].filter(([name]) => name !== 'hints.md'))],
  ['one hint', folder('b c')],
])('removing and restoring %s leaves a learner with the hints that they opened', async (_, without) => {
  const { upload, open, opened } = await somePractice();
  await open(1);
  await open(2);
  await upload(without);
  await upload(without);
  expect(await opened()).toHaveLength(2);
  await upload(folder('a b c'));
  expect(await opened()).toEqual([1, 2]);
  expect(await open(1)).toEqual({ kind: 'noted', hintsOpened: [1, 2] });
});

it('an old page that reports a withdrawn hint again does not count it twice', async () => {
  const { upload, open } = await somePractice();
  await open(1);
  await upload(folder('b c'));
  await upload(folder('c'));
  expect(await open(1, 1)).toEqual({ kind: 'noted', hintsOpened: [3] });
});

it.each([
  ['steps.md', '## Lost\n<!-- stage: unknown -->\n\nText.\n', false],
  ['kata.json', '{', true],
])('a version whose %s no longer parses can be replaced, and nothing moves', async (name, text, changesContract) => {
  const { kata, upload, open, opened } = await somePractice();
  await open(1);
  const files = encodeFiles(new Map(folder('a b c')).set(name, text));
  await database().kataVersion.create({ data: { kata, number: 2, contract: 1, files, createdAt: new Date(0) } });
  expect(await upload(folder('x a b c'))).toMatchObject({ number: 3, changesContract });
  expect(await opened()).toEqual([1]);
});

it('a page that was loaded before a new version records the hint that it showed', async () => {
  const { upload, open } = await somePractice();
  await upload(folder('c a'));
  expect(await open(3, 1)).toEqual({ kind: 'noted', hintsOpened: [1] });
  expect(await open(2, 1)).toEqual({ kind: 'noted', hintsOpened: [1, 3] });
  expect(await open(4, 1)).toMatchObject({ message: 'Hint not found.' });
  expect(await open(3, 99)).toMatchObject({ message: 'Hint not found.' });
});

it.each([
  ['a running clock keeps its version and its numbers', true, [1]],
  ['practice takes its hints along to a new contract', false, [2]],
])('%s', async (_, hasClock, hints) => {
  const { attempt, upload, open, opened } = await somePractice();
  await open(1);
  const clock = { mode: 'timed', limitSeconds: 1200, deadlineAt: new Date('2100-01-01') } as const;
  if (hasClock) await database().attempt.update({ where: { id: attempt.id }, data: clock });
  const next = new Map(folder('x a b c'));
  next.set('kata.json', next.get('kata.json')!.replace('"settleMs": 500', '"settleMs": 400'));
  expect(await upload(next)).toMatchObject({ changesContract: true });
  expect(await opened()).toEqual(hints);
});

it('a learner stays at their step, and their earlier verdicts name the right one', async () => {
  const { actor, kata, attempt, upload } = await somePractice();
  const atB = await database().submission.create({ data: submissionAtStep(attempt, 1, 3) });
  await database().submission.create({ data: submissionAtStep(attempt, 3, 3) });
  await compareLessons(unrestricted(database(), 'backfill'));
  const places = async () =>
    (await listSubmissions(asViewer(actor), { owner: actor.id, kata, limit: 9 })).map(({ steps }) => steps);

  await upload(folder('a b c', 'x a b'));
  expect(await places()).toEqual([
    { passed: 4, of: 6 },
    { passed: 2, of: 6 },
  ]);
  expect((await selectOptionalSubmission(asViewer(actor), atB.id))?.state).toMatchObject({
    verdict: { version: 1 },
    lesson: {
      turn: 'gained',
      before: 1,
      passed: 2,
      titles: ['x', 'a', 'b', 'Pass calm', 'Pass loss', 'Pass restarts'],
    },
  });

  await upload(folder('a b c', 'b'));
  expect(await places()).toEqual([
    { passed: 2, of: 4 },
    { passed: 0, of: 4 },
  ]);
  // The step that it gained is gone, which is no mistake of the learner's.
  expect((await selectOptionalSubmission(asViewer(actor), atB.id))?.state).toMatchObject({
    lesson: { turn: 'untried' },
  });
});
