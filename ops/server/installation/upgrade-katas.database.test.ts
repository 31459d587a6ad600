// @slow
/** The first start on the fifth release's data, which numbered hints and steps by a pattern. */
import { expect, test } from 'vitest';
import { encodeFiles } from '#domain/kata/stored-files.ts';
import { hint, lessonFolder, step, submissionAtStep } from '#domain/kata/testing/lesson-folder.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { releasedDatabase } from '#prisma/testing/released-database.ts';
import { allRows, query } from '#prisma/testing/tables.ts';
import { applyMigrations } from '#prisma/upgrade/migrate.ts';
import { withPrisma } from '../with-prisma.ts';
import { compareOldLessons, renumberKatas } from './finish-upgrade.ts';

const marked = 'select slug from "OwnKata" where "hasReleasedNumbers"';

async function restoredAndMigrated(): Promise<string> {
  const url = await releasedDatabase('987528bb4');
  await applyMigrations(url, null);
  return url;
}

test('katas whose hints and steps keep their numbers are looked at once, and nothing of their work changes', async () => {
  const url = await restoredAndMigrated();
  expect(await query(url, marked)).not.toEqual([]);
  const before = await allRows(url);
  await renumberKatas(url);
  expect(await query(url, marked)).toEqual([]);
  const changed = Object.entries(await allRows(url)).filter(([table, rows]) => rows.join() !== before[table]!.join());
  expect(changed.map(([table]) => table)).toEqual([expect.stringContaining('OwnKata')]);
});

test('three machines compare the released lessons, and change nothing that the release stored', async () => {
  const url = await restoredAndMigrated();
  const stored = `select to_jsonb(s) - 'comparison' - 'gainedStep' as row from "Submission" s order by id`;
  const before = await query(url, stored);
  await Promise.all([1, 2, 3].map(() => compareOldLessons(url)));
  expect(await query(url, stored)).toEqual(before);
  const lessons = `select count(*) filter (where comparison is null)::int as left, bool_or("gainedStep") as gained
    from "Submission" where steps is not null`;
  expect(await query(url, lessons)).toEqual([{ left: 0, gained: true }]);
});

/** To that release, the hints were One, Merge, Answer and Two, and the first stage's steps b, Draft, c and its last. */
const hints = [hint('One'), '```py\n## Merge\n```\n\n', `<!--\n${hint('Answer')}-->\n\n`, hint('Two')];
const steps = [step('a', '#'), step('z', '#'), step('b'), `<!--\n${step('Draft')}-->\n\n`, step('c')];

/** Gives a released kata the versions above, the first of them without Draft, and an attempt at them. */
const someOddWork = (url: string) =>
  withPrisma(url, async (database) => {
    const { slug: kata } = await database.ownKata.findFirstOrThrow({ where: { hasReleasedNumbers: true } });
    const versions = [lessonFolder(hints, [step('b'), step('c')]), lessonFolder(hints, steps)];
    for (const [index, files] of versions.entries())
      await database.kataVersion.create({
        data: { kata, number: 11 + index, contract: 11, files: encodeFiles(files), createdAt: new Date(0) },
      });
    const { id: accountId } = await database.account.findFirstOrThrow({ where: { attempts: { none: { kata } } } });
    const attempt = await someAttempt(database, accountId, { kata, contract: 11 });
    await database.hintUse.createMany({
      data: [2, 1, 3].map((number, second) => ({
        attemptId: attempt.id,
        hint: number,
        openedAt: new Date(second * 1000),
      })),
    });
    for (const data of [
      submissionAtStep(attempt, 1, 3, 11),
      ...[0, 1, 2, 4].map((at) => submissionAtStep(attempt, at, 4, 12)),
    ])
      await database.submission.create({ data });
    return attempt.id;
  });

const progressIn = async (url: string, attempt: string) => ({
  hints: await query(
    url,
    `select hint, date_part('epoch', "openedAt") as second from "HintUse" where "attemptId" = '${attempt}' order by 1`,
  ),
  steps: await query(
    url,
    `select steps #>> '{perStage,0}' as "calmSteps", steps -> 'within' as within from "Submission"
    where "attemptId" = '${attempt}' order by id`,
  ),
});

test('three machines move what a learner opened and reached exactly once', async () => {
  const url = await restoredAndMigrated();
  const attempt = await someOddWork(url);
  await Promise.all([1, 2, 3].map(() => renumberKatas(url)));
  await renumberKatas(url);

  const at = (stage: string, held: number) => ({ calmSteps: '5', within: { stage, held } });
  expect(await progressIn(url, attempt)).toEqual({
    // Merge is part of One, and Answer has not become Two.
    hints: [
      { hint: 1, second: 0 },
      { hint: 3, second: 2 },
    ],
    // The steps are now a, z, b, c and the last.
    steps: [at('calm', 3), at('calm', 2), at('calm', 3), at('calm', 3), at('loss', 0)],
  });
});

test('the site starts, and moves nothing, if the serving version can no longer be parsed', async () => {
  const url = await restoredAndMigrated();
  const attempt = await someOddWork(url);
  const before = await progressIn(url, attempt);
  await withPrisma(url, async (database) => {
    const { kata } = await database.attempt.findUniqueOrThrow({ where: { id: attempt } });
    const files = encodeFiles(new Map(lessonFolder(hints, steps)).set('kata.json', '{'));
    await database.kataVersion.create({ data: { kata, number: 13, contract: 11, files, createdAt: new Date(0) } });
  });
  await renumberKatas(url);
  expect(await query(url, marked)).toEqual([]);
  expect(await progressIn(url, attempt)).toEqual(before);
});

test('a start that fails halfway has moved nothing, and the next one finishes', async () => {
  const url = await restoredAndMigrated();
  const attempt = await someOddWork(url);
  const before = await progressIn(url, attempt);
  await query(url, `alter table "Submission" add constraint refuse check ("attemptId" <> '${attempt}') not valid`);
  await expect(renumberKatas(url)).rejects.toThrow('refuse');
  expect(await progressIn(url, attempt)).toEqual(before);

  await query(url, 'alter table "Submission" drop constraint refuse');
  await renumberKatas(url);
  expect((await progressIn(url, attempt)).hints).toHaveLength(2);
});
