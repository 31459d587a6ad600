/** From a new version to new points, with the real judge. @slow */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parseFolder } from '#content/folder-files/parse-folder.ts';
import { readFolder } from '#content/folder-files/read-folder.ts';
import { addOwnVersion, zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { applyRegrade, previewRegrade } from '#domain/work/regrade/own-kata.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { checkUpload } from './check-upload.ts';
import { regradeKata } from './regrade-kata.ts';
import { judged, ownCourse, queued, sent, taskWorker, withRule } from './testing/own-course.ts';

withServerDatabase();

const tooStrict = withRule("return 'Never.';");
const nothing = { pass: 0, settled: 0, stages: 0 };

/** Two learners have sent right solutions, which the first version has failed. */
async function wronged() {
  const course = await ownCourse(tooStrict);
  const learners = [await course.learner(), await course.learner()];
  for (const { attempt } of learners) await judged(await sent(attempt));
  return { ...course, points: () => Promise.all(learners.map((learner) => learner.points())) };
}

/** The worker hands the task back after each submission. */
async function regraded(kata: string) {
  const task = await queued(kata);
  const { stop } = taskWorker({}, { check: checkUpload(), regrade: regradeKata(0) });
  return task.reaches('done').finally(stop);
}

test('a new version changes no points until an instructor applies its regrade', async () => {
  const { kata, cohort, points } = await wronged();
  await addOwnVersion(database(), kata, zebraFolder());
  expect(await regraded(kata)).toMatchObject({ outcome: 'judged', stepsDone: 2, steps: 2, tries: 1, lines: [] });
  const gain = { from: 0, to: 10 };
  expect(await previewRegrade(asCohort(cohort), kata)).toMatchObject({ counts: { pass: 2 }, points: [gain, gain] });
  expect(await points()).toEqual([0, 0]);

  const instructor = await someActor();
  expect(await applyRegrade(asCohort(cohort), kata, instructor.id)).toEqual({ ...nothing, pass: 2 });
  expect(await points()).toEqual([10, 10]);
  const where = { cohortId: cohort, kind: 'points-regraded', byId: instructor.id };
  expect(await database().change.count({ where })).toBe(2);

  await addOwnVersion(database(), kata, tooStrict);
  expect(await regraded(kata)).toMatchObject({ steps: 0 });
  expect(await points()).toEqual([10, 10]);
});

test('a regrade drops the results of a version that has been replaced, and reports a failing suite', async () => {
  const { kata, cohort } = await wronged();
  await addOwnVersion(database(), kata, zebraFolder());
  await regraded(kata);
  await addOwnVersion(database(), kata, withRule('throw new Error();'));
  expect(await previewRegrade(asCohort(cohort), kata)).toEqual({ counts: nothing, points: [], left: 2, unjudged: 0 });
  expect(await applyRegrade(asCohort(cohort), kata, (await someActor()).id)).toEqual(nothing);
  expect((await regraded(kata)).lines).toMatchObject([{ text: expect.stringContaining('failed on 2 submissions') }]);
});

test('a verdict that was scored strictly keeps its points, and a regrade offers its gain without a new version', async () => {
  const register = readFolder(join(import.meta.dirname, '../../content/katas/quorum-register'));
  const { source } = parseFolder(register).mutants.find(({ name }) => name === 'lone-node-waits')!;
  const { kata, cohort, learner } = await ownCourse(register);
  await database().assignment.updateMany({ where: { kata }, data: { partial: true, points: 12 } });
  const older = await learner();
  const newer = await learner();
  const job = await sent(older.attempt, source);
  const verdict = JSON.stringify(await judged(job), (key, value: unknown) => (key === 'earns' ? undefined : value));
  await database().submission.update({ where: { id: job.id }, data: { verdict: JSON.parse(verdict) as object } });
  await judged(await sent(newer.attempt, source));
  expect([await older.points(), await newer.points()]).toEqual([0, 10]);

  // An earlier release has regraded it with this version, and found nothing.
  const earlier = { suite: 'version 1', outcome: 'failed', stagesCompared: true, at: new Date() };
  await database().regrade.create({ data: { submissionId: job.id, ...earlier } });
  expect(await regraded(kata)).toMatchObject({ steps: 1 });
  expect(await previewRegrade(asCohort(cohort), kata)).toMatchObject({
    counts: { stages: 1 },
    points: [{ from: 0, to: 10 }],
  });
  expect(await older.points()).toBe(0);
  await applyRegrade(asCohort(cohort), kata, (await someActor()).id);
  expect(await older.points()).toBe(10);
  expect(await regraded(kata)).toMatchObject({ steps: 0 });
});
