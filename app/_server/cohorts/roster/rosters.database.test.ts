import { expect, it } from 'vitest';
import type { RosterRow } from '#contract/roster/row.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, someConfirmedActor, withServerDatabase } from '#server/testing/database.ts';
import { archiveCohort, makeCohort } from '../cohort/cohorts.ts';
import { joinCohort, leaveCohort } from '../cohort/members.ts';
import { joinInvited, signUpInvited } from './accept.ts';
import { correctInvitation } from './correct-invitation.ts';
import { importRoster } from './import-roster.ts';
import { removeInvitation, replaceLink, selectOptionalInvitation } from './invitation.ts';
import { lookUpInvitation } from './look-up.ts';
import { countInvitations, listPeople } from './queries.ts';

withServerDatabase();

/** Builds one row from each "Ada Lovelace <ada@example.test>". */
const rowsOf = (...people: string[]): RosterRow[] =>
  people.map((person, index) => {
    const [, name = '', email = ''] = /^(.*?) ?<(.*)>$/.exec(person)!;
    return { row: index + 1, name, email };
  });

const ada = 'Ada Lovelace <ada@example.test>';
const grace = 'Grace Hopper <grace@example.test>';
const edsger = 'Edsger <edsger@example.test>';

async function someCohort() {
  const operator = await someActor(true);
  const made = await makeCohort(operator, 'Distributed systems');
  const cohortId = made.kind === 'done' ? made.id : '';
  const { joinCode } = await database().cohort.findUniqueOrThrow({ where: { id: cohortId } });
  /** `whole` imports the roster as an instructor would who sees everyone currently on it. */
  const invite = async (rows: RosterRow[], whole = true) => {
    const seen = whole ? await listPeople(cohortId) : [];
    return importRoster(operator.id, { cohortId, rows, gone: seen.flatMap(({ invitation }) => invitation ?? []) });
  };
  const people = async () => (await listPeople(cohortId)).filter(({ place }) => place !== 'instructor');
  const linkOf = async (name: string) => (await people()).find((person) => person.name === name)!.code!;
  return { operator, cohortId, joinCode, invite, people, linkOf };
}

const password = 'correct horse battery staple';
const byEmail = (email: string): Promise<Actor> => database().account.findUniqueOrThrow({ where: { email } });

it('an import invites everybody with a link of their own, or nobody if one row is bad', async () => {
  const { invite, people, cohortId } = await someCohort();
  const refused = await invite(rowsOf(ada, 'Inês Carvalho <ines.example.test>'));
  expect(refused).toEqual({ kind: 'refused', message: 'No one was invited. Row 2: The email is missing an @.' });
  expect(await people()).toEqual([]);
  expect(await invite(rowsOf(ada, '<grace.hopper@example.test>'))).toMatchObject({ added: 2, updated: 0, unlisted: 0 });
  const [first, second] = await people();
  expect([first!.name, second!.name]).toEqual(['Ada Lovelace', 'Grace Hopper']);
  expect(first!.code).toMatch(/^([0-9A-Z]{4}-){2}[0-9A-Z]{4}$/);
  expect(first!.code).not.toBe(second!.code);
  expect(await countInvitations(cohortId)).toEqual({ invited: 2, joined: 0 });
});

it('an import updates people when a roster comes again, and shows those who left the list', async () => {
  const { invite, people, linkOf, cohortId } = await someCohort();
  await invite(rowsOf(ada, grace));
  const link = await linkOf('Ada Lovelace');
  const again = await invite(rowsOf('Ada King <ADA@example.test>', edsger));
  expect(again).toMatchObject({ added: 1, updated: 1, unlisted: 1 });
  expect((await people()).map(({ name, listed }) => [name, listed])).toEqual([
    ['Ada King', true],
    ['Edsger', true],
    ['Grace Hopper', false],
  ]);
  expect(await linkOf('Ada King')).toBe(link);
  expect(await invite(rowsOf(grace), false)).toMatchObject({ added: 0, updated: 1, unlisted: 0 });
  expect((await people()).every(({ listed }) => listed)).toBe(true);
  const changes = await database().change.findMany({ where: { cohortId, kind: 'roster-imported' } });
  expect(changes).toHaveLength(3);
});

it('an import matches a corrected address by name, unless the instructor marks a namesake', async () => {
  const { invite, people, linkOf } = await someCohort();
  await invite(rowsOf(ada, 'Wei Zhang <wei@example.test>'));
  const link = await linkOf('Ada Lovelace');
  const [corrected, namesake] = rowsOf('ada lovelace <ada.lovelace@example.test>', 'Wei Zhang <wei2@example.test>');
  expect(await invite([corrected!, { ...namesake!, namesake: true }], false)).toMatchObject({ added: 1, updated: 1 });
  const emails = (await people()).map(({ email }) => email);
  expect(emails).toEqual(['ada.lovelace@example.test', 'wei@example.test', 'wei2@example.test']);
  expect(await linkOf('ada lovelace')).toBe(link);
});

it('an instructor can correct an address, but not to another person’s', async () => {
  const { invite, people, linkOf, operator } = await someCohort();
  await invite(rowsOf(ada, 'Grace Hopper <grace@exmaple.test>'));
  const link = await linkOf('Grace Hopper');
  const { invitation } = (await people())[1]!;
  const correct = async (email: string) =>
    correctInvitation(operator.id, (await selectOptionalInvitation(invitation!))!, { name: 'Grace Hopper', email });
  expect(await correct('ada@example.test')).toMatchObject({ message: 'Ada Lovelace already uses this email.' });
  expect(await correct('grace.example.test')).toMatchObject({ message: 'The email is missing an @.' });
  expect(await correct(operator.email)).toMatchObject({ kind: 'refused' });
  expect(await correct('Grace@example.test')).toMatchObject({ kind: 'done' });
  expect((await people()).map(({ email }) => email)).toEqual(['ada@example.test', 'grace@example.test']);
  expect(await linkOf('Grace Hopper')).toBe(link);
});

it('an instructor merges an invitation with the confirmed address that its learner joined with', async () => {
  const { invite, people, operator, joinCode } = await someCohort();
  await invite(rowsOf('Tia <tia@example.test>'));
  const tia = await someConfirmedActor();
  await joinCohort(tia, joinCode);
  const invited = (await people()).find(({ place }) => place === 'invited')!;
  const invitation = (await selectOptionalInvitation(invited.invitation!))!;
  await correctInvitation(operator.id, invitation, { name: 'Tia', email: tia.email });
  expect(await people()).toEqual([expect.objectContaining({ name: 'Tia', email: tia.email, place: 'learner' })]);
});

it('an import keeps people on the list whom another instructor has invited since the preview', async () => {
  const { invite, people, operator, cohortId } = await someCohort();
  await invite(rowsOf(ada));
  const gone = (await people()).map(({ invitation }) => invitation!);
  await invite(rowsOf(edsger), false);
  expect(await importRoster(operator.id, { cohortId, rows: rowsOf(grace), gone })).toMatchObject({ unlisted: 1 });
  expect(await people()).toMatchObject([
    { name: 'Ada Lovelace', listed: false },
    { name: 'Edsger', listed: true },
    { name: 'Grace Hopper' },
  ]);
});

it('two instructors who import the same roster at once create no duplicates', async () => {
  const { invite, people } = await someCohort();
  const both = await Promise.all([invite(rowsOf(ada, grace)), invite(rowsOf(ada, grace))]);
  expect(both.map((one) => one.kind === 'done' && one.added).toSorted()).toEqual([0, 2]);
  expect(await people()).toHaveLength(2);
});

it('an invitation link creates only one account, even if it is used twice at once', async () => {
  const { invite, linkOf, people, cohortId } = await someCohort();
  await invite(rowsOf('Alan Turing <alan@example.test>'));
  const link = await linkOf('Alan Turing');
  const account = { name: 'Alan M. Turing', email: 'alan.turing@example.test', password };
  const both = await Promise.all([
    signUpInvited(link, account),
    signUpInvited(link, { ...account, email: 'other@example.test' }),
  ]);
  expect(both.map(({ kind }) => kind).toSorted()).toEqual(['done', 'refused']);
  expect(await people()).toMatchObject([{ name: 'Alan Turing', place: 'learner', code: null }]);
  const either = { in: ['alan.turing@example.test', 'other@example.test'] };
  expect(await database().account.count({ where: { email: either } })).toBe(1);
  expect(await countInvitations(cohortId)).toEqual({ invited: 1, joined: 1 });
  expect(await lookUpInvitation(link, null, '')).toMatchObject({
    message: expect.stringContaining('has already been used'),
  });
});

it('an invitation link stays usable if its email already has an account', async () => {
  const { invite, linkOf } = await someCohort();
  await invite(rowsOf('Barbara <barbara@example.test>'));
  const link = await linkOf('Barbara');
  const { email } = await someActor();
  expect(await signUpInvited(link, { name: 'Barbara', email, password })).toEqual({ kind: 'email-taken' });
  expect(await joinInvited(link.toLowerCase(), await byEmail(email))).toEqual({ kind: 'done' });
});

it('an import knows people who are in the cohort already, and gives them no new link', async () => {
  const { invite, people, joinCode, cohortId, linkOf } = await someCohort();
  const early = await someConfirmedActor();
  const late = await someActor();
  await joinCohort(early, joinCode);
  await invite(rowsOf(`Early <${early.email}>`, `Late <${late.email}>`, edsger));
  expect(await people()).toMatchObject([
    { name: 'Early', place: 'learner', code: null },
    { name: 'Edsger' },
    { name: 'Late', place: 'invited' },
  ]);
  await joinInvited(await linkOf('Late'), late);
  expect(await people()).toMatchObject([
    { name: 'Early' },
    { name: 'Edsger', place: 'invited' },
    { name: 'Late', place: 'learner' },
  ]);
  expect(await countInvitations(cohortId)).toEqual({ invited: 3, joined: 2 });
});

it('an instructor replaces and removes the links of people who never joined or have left', async () => {
  const { invite, linkOf, people, operator, cohortId } = await someCohort();
  await invite(rowsOf(ada));
  const [person] = await people();
  const invitation = (await selectOptionalInvitation(person!.invitation!))!;
  const before = await linkOf('Ada Lovelace');
  expect(await replaceLink(operator.id, invitation)).toBe(true);
  expect(await lookUpInvitation(before, null, '')).toMatchObject({ message: expect.stringContaining('was replaced') });
  await signUpInvited(await linkOf('Ada Lovelace'), { name: 'Ada', email: 'ada@example.test', password });
  const learner = await byEmail('ada@example.test');
  expect(await replaceLink(operator.id, invitation)).toBe(false);
  expect(await removeInvitation(operator.id, invitation)).toBe(false);
  await leaveCohort(learner, cohortId);
  expect(await people()).toMatchObject([{ place: 'left' }]);
  expect(await replaceLink(operator.id, invitation)).toBe(true);
  expect(await removeInvitation(operator.id, invitation)).toBe(true);
  // Her grades stay, so she can still be matched to a row.
  expect(await people()).toMatchObject([{ name: 'Ada', place: 'left', invitation: null }]);
});

it('an instructor replaces a link that a classmate used, and leaves the classmate in the cohort', async () => {
  const { invite, linkOf, people, operator } = await someCohort();
  await invite(rowsOf('Max <max@example.test>'));
  const classmate = await someActor();
  await joinInvited(await linkOf('Max'), classmate);
  const [max] = await people();
  expect(max).toMatchObject({ place: 'learner', account: { email: classmate.email } });
  expect(await replaceLink(operator.id, (await selectOptionalInvitation(max!.invitation!))!)).toBe(true);
  expect(await people()).toMatchObject([
    { email: 'max@example.test', place: 'invited', account: null },
    { email: classmate.email, place: 'learner', invitation: null },
  ]);
});

it('an archived cohort admits and invites nobody', async () => {
  const { invite, linkOf, operator, cohortId } = await someCohort();
  await invite(rowsOf(ada));
  await archiveCohort(operator, cohortId, true);
  expect(await lookUpInvitation(await linkOf('Ada Lovelace'), null, '')).toMatchObject({
    message: expect.stringContaining('archived'),
  });
  expect(await joinInvited(await linkOf('Ada Lovelace'), await someActor())).toMatchObject({ kind: 'refused' });
  expect(await invite(rowsOf(grace))).toMatchObject({ message: expect.stringContaining('archived') });
});

it('an import invites nobody if the cohort would have more than 3,000 invitations', async () => {
  const { invite, cohortId } = await someCohort();
  const many = (from: number, length: number) =>
    rowsOf(...Array.from({ length }, (_, index) => `Ada ${from + index} <ada${from + index}@example.test>`));
  expect(await invite(many(0, 2000))).toMatchObject({ added: 2000 });
  expect(await invite(many(2000, 1001))).toMatchObject({
    kind: 'refused',
    message: expect.stringContaining('to 3001 invitations, and it can have at most 3000'),
  });
  expect(await invite(many(1000, 2000))).toMatchObject({ added: 1000, unlisted: 1000 });
  expect(await countInvitations(cohortId)).toEqual({ invited: 3000, joined: 0 });
}, 60_000);
