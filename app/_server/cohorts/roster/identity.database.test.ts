/** A row goes to an account by its link, a confirmed address or an instructor's match, and never by typing. */
import { randomUUID } from 'node:crypto';
import { expect, it } from 'vitest';
import { changeEmail } from '#domain/account/change-email.ts';
import { confirmAddress, makeConfirmationLink } from '#domain/mail/confirmation.ts';
import { database } from '#server/database.ts';
import { keepSignOn } from '#server/people/sign-on/identities.ts';
import { personOf } from '#server/people/sign-on/person.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { makeCohort } from '../cohort/cohorts.ts';
import { joinCohort, leaveCohort } from '../cohort/members.ts';
import { joinInvited, signOnInvited, signUpInvited } from './accept.ts';
import { correctInvitation } from './correct-invitation.ts';
import { importRoster } from './import-roster.ts';
import { lookUpInvitation } from './look-up.ts';
import { matchLearners } from './match-learner.ts';

withServerDatabase();

async function someClass() {
  const operator = await someActor(true);
  const { id: cohortId } = (await makeCohort(operator, 'Autumn')) as { id: string };
  const { joinCode } = await database().cohort.findUniqueOrThrow({ where: { id: cohortId } });
  const emailOf = (name: string) => `${name.toLowerCase()}@${cohortId}.test`;
  const rowOf = (name: string) => database().invitation.findFirstOrThrow({ where: { cohortId, name } });
  const invite = (names: string[], dropped: string[] = []) => {
    const rows = names.map((name, at) => ({ row: at + 1, name, email: emailOf(name), studentId: `S-${name}` }));
    return importRoster(operator.id, { cohortId, rows, gone: [], dropped });
  };
  const linkOf = async (name: string) => (await rowOf(name)).code;
  const holderOf = async (name: string) => (await rowOf(name)).accountId;
  return { by: operator.id, cohortId, joinCode, emailOf, rowOf, invite, linkOf, holderOf };
}

const accountWith = (email: string, name = 'Somebody'): Promise<Actor> =>
  database().account.create({ data: { name, email } });
const vouchedFor = (email: string) =>
  personOf('https://id.example.test/', { sub: randomUUID(), email, email_verified: true });

const waysIn = Object.entries({
  'sign-up': (link: string, email: string) => signUpInvited(link, { name: 'A', email, password: 'a long password' }),
  'sign-in': async (link: string, email: string) => joinInvited(link, await accountWith(email)),
  'sign-on': (link: string, email: string) => signOnInvited(link, vouchedFor(email)),
});

it.each(waysIn)('a link refuses another row’s address at %s, and both links stay valid', async (way, join) => {
  const { invite, linkOf, emailOf, holderOf } = await someClass();
  await invite(['Ann', 'Bob']);
  expect(await join(await linkOf('Ann'), emailOf('Bob'))).toMatchObject({
    message: expect.stringContaining('belongs to another invitation'),
  });
  expect(await database().account.count({ where: { email: emailOf('Bob') } })).toBe(way === 'sign-in' ? 1 : 0);
  expect(await join(await linkOf('Ann'), emailOf('Ann'))).toEqual({ kind: 'done' });
  expect(await holderOf('Bob')).toBeNull();
});

it('a link admits one account if several come at once, by every way in', async () => {
  const { invite, linkOf, emailOf, cohortId } = await someClass();
  await invite(['Ann', ...waysIn.map(([way]) => way)]);
  const link = await linkOf('Ann');
  await Promise.all(waysIn.flatMap(([way, join]) => [join(link, emailOf(way)), join(link, emailOf(`own-${way}`))]));
  expect(await database().membership.count({ where: { cohortId, role: 'learner' } })).toBe(1);
});

it('an account gets one row, even if it uses two links at once or leaves in between', async () => {
  const { invite, linkOf, cohortId } = await someClass();
  await invite(['Ann', 'Bob', 'Cy']);
  const learner = await someActor();
  await Promise.all([await linkOf('Ann'), await linkOf('Bob')].map((link) => joinInvited(link, learner)));
  await leaveCohort(learner, cohortId);
  expect(await joinInvited(await linkOf('Cy'), learner)).toMatchObject({ kind: 'refused' });
  expect(await database().invitation.count({ where: { accountId: learner.id } })).toBe(1);
});

it.each(['before', 'after'])('a typed name or address takes no row by joining %s the import', async (when) => {
  const { invite, linkOf, emailOf, joinCode, rowOf, by } = await someClass();
  const names = ['Ann', 'Bob'];
  if (when === 'after') await invite(names);
  await joinCohort(await accountWith(emailOf('Ann'), 'Ann'), joinCode);
  await joinCohort(await accountWith(emailOf('Eve'), 'Bob'), joinCode);
  await invite([], [emailOf('Ann')]);
  await invite(names);
  await correctInvitation(by, await rowOf('Ann'), { name: 'Ann', email: emailOf('Ann'), section: 'A' });
  await correctInvitation(by, await rowOf('Bob'), { name: 'Bob', email: emailOf('Eve') });
  for (const name of names) expect(await joinInvited(await linkOf(name), await someActor())).toEqual({ kind: 'done' });
});

it.each([[['Bob']], [['Ann', 'Bob']]])('a changed address takes no row from the later list %j', async (names) => {
  const { invite, linkOf, emailOf, holderOf } = await someClass();
  await invite(['Ann']);
  const ann = await someActor();
  await joinInvited(await linkOf('Ann'), ann);
  await changeEmail(database(), ann.id, emailOf('Bob'));
  await invite(names);
  expect([await holderOf('Ann'), await holderOf('Bob')]).toEqual([ann.id, null]);
});

it('a row stays with its learner if a second account joins with its address', async () => {
  const { invite, linkOf, emailOf, holderOf, joinCode, rowOf, by } = await someClass();
  await invite(['Ann']);
  const ann = await someActor();
  await joinInvited(await linkOf('Ann'), ann);
  const second = await accountWith(emailOf('Ann'));
  await joinCohort(second, joinCode);
  await keepSignOn(second.id, vouchedFor(second.email));
  await invite(['Ann']);
  await correctInvitation(by, await rowOf('Ann'), { name: 'Ann', email: second.email, section: 'A' });
  expect(await holderOf('Ann')).toBe(ann.id);
});

async function confirmByMail(owner: Actor): Promise<void> {
  const { id } = await database().mail.create({
    data: { kind: 'confirmation', email: owner.email, accountId: owner.id, createdAt: new Date(), dueAt: new Date() },
  });
  await confirmAddress(database(), owner, await makeConfirmationLink(database(), id));
}

it.each(['link', 'mail', 'sign-on', 'match'] as const)(
  'a learner who joined by the code gets their row by %s',
  async (way) => {
    const { invite, emailOf, holderOf, joinCode, rowOf, by } = await someClass();
    await invite(['Ann']);
    const ann = await accountWith(emailOf('Ann'));
    await joinCohort(ann, joinCode);
    const row = await rowOf('Ann');
    expect(await lookUpInvitation(row.code, ann, '')).toMatchObject({ kind: 'open' });
    const proofs = {
      link: () => joinInvited(row.code, ann),
      mail: () => confirmByMail(ann),
      'sign-on': () => keepSignOn(ann.id, vouchedFor(ann.email)),
      match: () => matchLearners(by, row.cohortId, [{ invitation: row.id, learner: ann.id }]),
    };
    await proofs[way]();
    expect(await holderOf('Ann')).toBe(ann.id);
  },
);
