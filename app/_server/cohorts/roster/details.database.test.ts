/** Student IDs and sections, and the link from a learner to their row, through which a gradebook reads them. */
import { expect, it } from 'vitest';
import type { RosterRow } from '#contract/roster/row.ts';
import { database } from '#server/database.ts';
import { selectOptionalLinks } from '#server/summaries/export/invitation-links.ts';
import { someActor, someConfirmedActor, withServerDatabase } from '#server/testing/database.ts';
import { makeCohort } from '../cohort/cohorts.ts';
import { joinCohort } from '../cohort/members.ts';
import { joinInvited } from './accept.ts';
import { correctInvitation } from './correct-invitation.ts';
import { importRoster } from './import-roster.ts';
import { replaceLink, selectOptionalInvitation } from './invitation.ts';
import { matchLearners } from './match-learner.ts';
import { listPeople } from './queries.ts';

withServerDatabase();

const ada = { name: 'Ada Lovelace', email: 'ada@example.test' };

async function someCohort() {
  const operator = await someActor(true);
  const made = await makeCohort(operator, 'Distributed systems');
  const cohortId = made.kind === 'done' ? made.id : '';
  const { joinCode } = await database().cohort.findUniqueOrThrow({ where: { id: cohortId } });
  const invite = (rows: Omit<RosterRow, 'row'>[], dropped: string[] = []) =>
    importRoster(operator.id, { cohortId, rows: rows.map((row, at) => ({ row: at + 1, ...row })), gone: [], dropped });
  const people = async () => (await listPeople(cohortId)).filter(({ place }) => place !== 'instructor');
  const rowOf = async (name: string) =>
    (await selectOptionalInvitation((await people()).find((person) => person.name === name)!.invitation!))!;
  const joined = async () => {
    const learner = await someConfirmedActor();
    await joinCohort(learner, joinCode);
    return learner;
  };
  const idsOf = async ({ id }: { id: string }) =>
    (await database().invitation.findMany({ where: { cohortId, accountId: id } })).map(({ studentId }) => studentId);
  return { operator, cohortId, joinCode, invite, people, rowOf, joined, idsOf };
}

it('an import stores and updates ids and sections, and a list without them erases none', async () => {
  const { invite, people, operator, cohortId } = await someCohort();
  await invite([{ ...ada, studentId: ' 0041 ', section: 'A' }]);
  expect(await invite([{ ...ada, studentId: '', section: '=B' }])).toMatchObject({ updated: 1 });
  expect(await invite([ada])).toMatchObject({ updated: 0 });
  expect(await people()).toMatchObject([{ studentId: '0041', section: '=B' }]);
  const links = await selectOptionalLinks(operator, cohortId, new Headers({ host: 'dojo.test' }));
  expect(links).toMatch(/name,email,link,student_id,section\r?\nAda Lovelace,ada@example.test,http\S+,0041,"?'=B/);
});

it('an instructor corrects or clears a username, but cannot give one to two people', async () => {
  const { invite, people, operator, rowOf } = await someCohort();
  await invite([ada, { name: 'Grace', email: 'grace@example.test', username: 'grace' }]);
  const correct = async (username: string) =>
    correctInvitation(operator.id, await rowOf(ada.name), { ...ada, username });
  await correct('ada');
  expect(await correct('GRACE')).toEqual({ kind: 'refused', message: 'Grace already has this username.' });
  expect((await people())[0]!.username).toBe('ada');
  await correct('');
  expect((await people())[0]!.username).toBeNull();
});

it.each([
  [{ studentId: '1'.repeat(65) }, 'The student ID must be 64 characters or fewer.'],
  [{ studentId: '2.03E+11' }, 'A spreadsheet has rounded this student ID.'],
  [{ studentId: '0041' }, 'Same student ID as row 1.'],
  [{ username: 'ADA' }, 'Same username as row 1.'],
  [{ username: 'a'.repeat(255) }, 'The username must be 254 characters or fewer.'],
  [{ section: 'A'.repeat(201) }, 'The section must be 200 characters or fewer.'],
  [{ section: 'A\u0000\ud800' }, 'The section has an unreadable character.'],
])('an import refuses a row with %j', async (details, message) => {
  const { invite } = await someCohort();
  const answer = await invite([
    { ...ada, studentId: '0041', username: 'ada' },
    { name: 'Grace', email: 'grace@example.test', ...details },
  ]);
  expect(answer).toEqual({ kind: 'refused', message: `No one was invited. Row 2: ${message}` });
});

it('a confirmed address gets its roster row, whether it joins before or after the import', async () => {
  const { invite, joined, joinCode, idsOf } = await someCohort();
  const early = await joined();
  const late = await someConfirmedActor();
  await invite([
    { name: 'Early', email: early.email, studentId: '1' },
    { name: 'Late', email: late.email, studentId: '2' },
  ]);
  await joinCohort(late, joinCode);
  expect([await idsOf(early), await idsOf(late)]).toEqual([['1'], ['2']]);
});

it('a matching name alone gives nobody a roster row, until an instructor matches them', async () => {
  const { invite, joinCode, idsOf, operator, rowOf, people } = await someCohort();
  const learner = await someActor();
  const { name } = await database().account.findUniqueOrThrow({ where: { id: learner.id } });
  const rows = [
    { name, email: 'listed@example.test', studentId: '1' },
    { ...ada, studentId: '2' },
  ];
  await invite(rows);
  const row = await rowOf(name);
  await joinCohort(learner, joinCode);
  expect(await idsOf(learner)).toEqual([]);
  for (const stranger of [operator, await someActor()])
    expect(
      await matchLearners(operator.id, row.cohortId, [{ invitation: row.id, learner: stranger.id }]),
    ).toMatchObject({ kind: 'refused' });
  expect(await matchLearners(operator.id, row.cohortId, [{ invitation: row.id, learner: learner.id }])).toMatchObject({
    kind: 'done',
  });
  expect(
    await matchLearners(operator.id, row.cohortId, [{ invitation: (await rowOf(ada.name)).id, learner: learner.id }]),
  ).toMatchObject({ kind: 'refused' });
  expect(await invite(rows)).toMatchObject({ added: 0, updated: 0 });
  expect(await idsOf(learner)).toEqual(['1']);
  expect(await people()).toContainEqual(expect.objectContaining({ email: 'listed@example.test', place: 'learner' }));
});

it('an import gives a learner who used a classmate’s link their own row at the next import', async () => {
  const { invite, people, operator, rowOf, idsOf } = await someCohort();
  const learner = await someConfirmedActor();
  await invite([{ ...ada, studentId: '1' }]);
  await joinInvited((await people())[0]!.code!, learner);
  const rows = [
    { ...ada, studentId: '1' },
    { name: 'Grace', email: learner.email, studentId: '2' },
  ];
  await replaceLink(operator.id, await rowOf(ada.name));
  await invite(rows);
  expect(await idsOf(learner)).toEqual(['2']);
});

it('an import follows a student id across a changed email, and tells namesakes apart by it', async () => {
  const { invite, joined, idsOf, people } = await someCohort();
  const learner = await joined();
  await invite([
    { name: 'Grace Murray', email: learner.email, studentId: '1' },
    { ...ada, studentId: '2' },
  ]);
  const again = [
    { name: 'Grace Hopper', email: 'hopper@example.test', studentId: '1' },
    { ...ada, email: 'another.ada@example.test', studentId: '3' },
  ];
  expect(await invite(again)).toMatchObject({ added: 1, updated: 1 });
  expect(await idsOf(learner)).toEqual(['1']);
  expect(await people()).toHaveLength(3);
});

it('an import marks people as no longer listed if a list says that they dropped, and keeps their place', async () => {
  const { invite, joined, people, operator } = await someCohort();
  const member = await joined();
  const grace = { name: 'Grace', email: 'grace@example.test' };
  await invite([ada, grace]);
  // Grace dropped one section and is enrolled in another.
  const dropped = [ada.email, member.email, grace.email, operator.email, 'stranger@example.test'];
  expect(await invite([grace], dropped)).toMatchObject({ added: 0, unlisted: 2 });
  const unlisted = (await people()).filter(({ listed }) => !listed).map(({ email, place }) => [email, place]);
  expect(Object.fromEntries(unlisted)).toEqual({ [ada.email]: 'invited', [member.email]: 'learner' });
  expect(await invite([grace], dropped)).toMatchObject({ unlisted: 0 });
});

it('an instructor can correct or erase a joined learner’s details, but not their email', async () => {
  const { invite, joined, people, operator, rowOf } = await someCohort();
  const grace = { name: 'Grace', email: (await joined()).email };
  await invite([
    { ...ada, studentId: '1' },
    { ...grace, studentId: '2', section: 'A' },
  ]);
  const correct = async (typed: object) => correctInvitation(operator.id, await rowOf('Grace'), { ...grace, ...typed });
  expect(await correct({ studentId: '1' })).toMatchObject({ message: 'Ada Lovelace already has this student ID.' });
  expect(await correct({ email: 'other@example.test' })).toMatchObject({ message: 'Grace has already joined.' });
  await correct({ studentId: '3' });
  expect((await people())[1]).toMatchObject({ studentId: '3', section: 'A' });
  await correct({ section: '' });
  expect((await people())[1]).toMatchObject({ studentId: '3', section: null });
});
