/** Which contract a new version joins, if it keeps several. */
import { expect, it } from 'vitest';
import { parseJudgedParts } from '#content/folder-files/parse-folder.ts';
import { addOwnKata, addOwnVersion, zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { database } from '#server/database.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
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
