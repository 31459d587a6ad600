/** Which contract a new version joins, and which attempts it takes over. */
import { expect, it } from 'vitest';
import { parseJudgedParts } from '#content/folder-files/parse-folder.ts';
import { addOwnKata, addOwnVersion, zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { pastAttempt } from '#server/testing/stored-work.ts';
import { cohortOf } from '#server/work/review/testing/classroom.ts';

withServerDatabase();

const { answered } = parseJudgedParts(zebraFolder()).description.rules;
const withRules = (ids: string[]) =>
  zebraFolder({ rules: Object.fromEntries(ids.map((id) => [id, answered!])) }, { 'mutants.json': '' });

it.each([
  ['the contract that is just like it', ['one', 'two'], false, 1],
  ['the contract that is just like it, although another has failed', ['one', 'two', 'three'], true, 2],
  ['a contract whose suite has failed, if none is just like it', ['one'], true, 1],
  ['the newest contract that it keeps, if none has failed', ['one'], false, 2],
])('an upload joins %s', async (_, rules, firstHasFailed, contract) => {
  const kata = await addOwnKata(database(), await cohortOf(await someActor()), withRules(['one', 'two']));
  if (firstHasFailed)
    await database().kataVersion.updateMany({ where: { kata }, data: { failure: { message: 'It threw.' } } });
  await addOwnVersion(database(), kata, withRules(['one', 'two', 'three']));
  await addOwnVersion(database(), kata, withRules(rules));
  expect(await database().kataVersion.findFirst({ where: { kata, number: 3 } })).toMatchObject({ contract });
});

it('a version that adds a rule takes over all attempts but those with a running clock or a first verdict to come', async () => {
  const kata = await addOwnKata(database(), await cohortOf(await someActor()), withRules(['one']));
  const own = { kata, contract: 1 };
  const practice = await someAttempt(database(), (await someActor()).id, own);
  const ended = await pastAttempt(await someActor(), own);
  const running = await pastAttempt(await someActor(), { ...own, endedAt: null, end: null });
  const waiting = await pastAttempt(await someActor(), own);
  const code = { kata, language: 'typescript', source: Buffer.from('') };
  await database().submission.create({ data: { ...code, accountId: waiting.accountId, attemptId: waiting.id } });
  const contracts = () =>
    Promise.all(
      [practice, ended, running, waiting].map(
        async ({ id }) => (await database().attempt.findUniqueOrThrow({ where: { id } })).contract,
      ),
    );

  await addOwnVersion(database(), kata, withRules(['one', 'two']));
  expect(await contracts()).toEqual([2, 2, 1, 1]);
  await addOwnVersion(database(), kata, zebraFolder({ outputs: { tally: { arguments: {} } } }));
  expect(await contracts()).toEqual([2, 2, 1, 1]);
});
