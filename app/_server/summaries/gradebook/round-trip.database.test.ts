/** From a platform's class list to the files that go back to it. */
import { expect, test } from 'vitest';
import { importRoster } from '#server/cohorts/roster/import-roster.ts';
import { readText } from '#server/cohorts/roster/reading/read-roster.ts';
import { database } from '#server/database.ts';
import { erase } from '#server/people/erasure/testing/erasing.ts';
import { asViewer } from '#server/readers.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { ownLists } from '../own-data/download.ts';
import { selectGradebookFile } from './files.ts';
import { etcd, pass, someTerm } from './testing/term.ts';

withServerDatabase();

/** Imports a list of one person, who joins under a private address and earns 5 points in the second kata. */
async function termFrom(list: string) {
  const term = await someTerm();
  const { cohortId, instructor } = term;
  async function importList(text: string) {
    const read = readText(text);
    if (read.kind !== 'read') throw new Error(read.message);
    return importRoster(instructor.id, { cohortId, rows: read.reading.rows, gone: [] });
  }
  async function linesFor(platform: 'canvas' | 'moodle' | 'brightspace'): Promise<string[]> {
    const file = await selectGradebookFile(instructor, cohortId, `gradebook-${platform}.csv`);
    if ('message' in file) throw new Error(file.message);
    const text = await new Response(file.body).text();
    return text
      .trim()
      .split('\r\n')
      .slice(platform === 'canvas' ? 2 : 1);
  }
  await importList(list);
  const ada = await term.member('Countess');
  await database().invitation.updateMany({ where: { cohortId }, data: { accountId: ada.id } });
  await pass(ada, etcd, '2020-10-01T10:00Z');
  const exported = async () => [
    ...(await linesFor('canvas')),
    ...(await linesFor('moodle')),
    ...(await linesFor('brightspace')),
  ];
  return { term, ada, importList, exported };
}

const plainList = 'Name,Email\nAda King,ada@uni.test';
const brightspaceList = 'Username,Last Name,First Name,Email,End-of-Line Indicator\n#AKing,King,Ada,ada@uni.test,#';
const withUsername = ['Ada King,,,AKing,,0,5', 'ada@uni.test,0,5', '#AKing,0,5,#'];

test.each([
  ['Brightspace', brightspaceList, withUsername],
  [
    'Canvas',
    'Student,ID,SIS User ID,SIS Login ID,Section,Email\n"King, Ada",7701,0041,ak41,A,ada@uni.test',
    ['Ada King,,0041,ak41,A,0,5', 'ada@uni.test,0041,0,5', '#0041,#ak41,0,5,#'],
  ],
  [
    'Moodle',
    'Identifier,Full name,Email address\nParticipant 70412,Ada King,ada@uni.test',
    ['Ada King,,,ada@uni.test,,0,5', 'ada@uni.test,0,5', '#ada@uni.test,0,5,#'],
  ],
])('the platforms get back the keys of a list from %s', async (_, list, lines) => {
  const { exported } = await termFrom(list);
  expect(await exported()).toEqual(lines);
});

test('importing again fills in the usernames, and a list without them erases none', async () => {
  const { importList, exported } = await termFrom(plainList);
  expect(await importList(brightspaceList)).toMatchObject({ added: 0, updated: 1 });
  expect(await importList(plainList)).toMatchObject({ updated: 0 });
  expect(await exported()).toEqual(withUsername);
});

test('a second account with the roster’s address changes no platform’s file', async () => {
  const { term, exported } = await termFrom(plainList);
  const before = await exported();
  const { id } = await term.member('Ada King');
  await database().account.update({ where: { id }, data: { email: 'ada@uni.test' } });
  expect(await exported()).toEqual(before);
});

test('a stranger who uses the join code changes no platform’s file', async () => {
  const { term, exported } = await termFrom(plainList);
  const before = await exported();
  await pass(await term.member('Stranger'), etcd, '2020-10-01T10:00Z');
  expect(await exported()).toEqual(before);
});

test('the platforms get back an address that starts with a dash', async () => {
  const { exported } = await termFrom('Name,Email\nAda King,-ada@uni.test');
  expect(await exported()).toEqual(['Ada King,,,-ada@uni.test,,0,5', '-ada@uni.test,0,5', '#-ada@uni.test,0,5,#']);
});

test('a learner downloads their username, and erasure removes it', async () => {
  const { ada } = await termFrom('Username,Email\nerase-me,king@uni.test');
  expect(await ownLists.rosterEntries!(asViewer(ada))).toMatchObject([{ username: 'erase-me' }]);
  await erase(ada);
  expect(await database().invitation.count({ where: { username: 'erase-me' } })).toBe(0);
});
