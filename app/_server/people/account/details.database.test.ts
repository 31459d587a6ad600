import { hash } from '@node-rs/argon2';
import { expect, it, vi } from 'vitest';
import { changeEmail } from '#domain/account/change-email.ts';
import { selectOptionalCohort } from '#server/cohorts/cohort/queries.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { authenticate } from './authenticate.ts';
import { changeEmailByForm, changeNameByForm } from './details-actions.ts';

const asking = vi.hoisted(() => ({ actor: null as Actor | null }));
vi.mock('#server/requests/session/session.ts', () => ({ requireActor: async () => asking.actor }));

withServerDatabase();

const password = 'correct horse battery';

async function withPassword(): Promise<Actor> {
  const actor = await someActor();
  // Argon2's cheapest settings. Other tests cover the hash's strength.
  const passwordHash = await hash(password, { memoryCost: 8, timeCost: 1 });
  await database().account.update({ where: { id: actor.id }, data: { passwordHash } });
  return actor;
}

/** Submits the form that changes the email. */
function send(actor: Actor, email: string, current = password) {
  asking.actor = actor;
  const data = new FormData();
  data.set('email', email);
  data.set('current', current);
  return changeEmailByForm({ kind: 'idle' }, data);
}

it('a user signs in with their new email, and the old one becomes free', async () => {
  const lin = await withPassword();
  const other = await withPassword();
  expect(await send(lin, ` New.${lin.email.toUpperCase()} `)).toMatchObject({ kind: 'done' });
  expect(await authenticate({ email: `new.${lin.email}`, password }, 'a')).toMatchObject({ accountId: lin.id });
  expect(await authenticate({ email: lin.email, password }, 'a')).toMatchObject({ kind: 'refused' });
  expect(await send(other, lin.email)).toMatchObject({ kind: 'done' });
});

it('instructors see a learner’s new name and email', async () => {
  const ines = await someActor();
  const lin = await someActor();
  const { id: cohortId } = await database().cohort.create({ data: { name: 'Class', joinCode: 'DETAILS' } });
  await database().membership.create({ data: { cohortId, accountId: ines.id, role: 'instructor' } });
  await database().membership.create({ data: { cohortId, accountId: lin.id, role: 'learner' } });
  asking.actor = lin;
  const data = new FormData();
  data.set('name', 'Lin Newly-Wed');
  await changeNameByForm({ kind: 'idle' }, data);
  await changeEmail(database(), lin.id, `new.${lin.email}`);
  const cohort = await selectOptionalCohort(ines, cohortId);
  expect(cohort!.members.find(({ id }) => id === lin.id)).toMatchObject({
    name: 'Lin Newly-Wed',
    email: `new.${lin.email}`,
  });
});

it('changing an email needs the password', async () => {
  const lin = await withPassword();
  expect(await send(lin, `new.${lin.email}`, 'a guess')).toMatchObject({ kind: 'refused', field: 'current' });
  expect(await database().account.count({ where: { email: lin.email } })).toBe(1);
});

it('an email change refuses a taken address, even a removed account’s, and limits tries', async () => {
  const lin = await withPassword();
  const other = await someActor();
  const removed = await someActor();
  await database().account.update({ where: { id: removed.id }, data: { removedAt: new Date() } });
  const answers = [await send(lin, other.email), await send(lin, removed.email)];
  for (const answer of answers)
    expect(answer).toMatchObject({
      kind: 'refused',
      field: 'email',
      message: 'Another account, possibly a removed one, already uses this email. Change that account’s email first.',
    });
  for (let tries = answers.length; tries < 10; tries += 1) await send(lin, other.email);
  expect(await send(lin, other.email)).toMatchObject({ message: expect.stringMatching(/^Too many changes/) });
});

it('a learner can change to their own row’s address, but not to a classmate’s', async () => {
  const lin = await withPassword();
  const create = [
    { code: 'LIN', name: 'Lin', email: 'lin@uni.test', invitedAt: new Date(), accountId: lin.id },
    { code: 'BOB', name: 'Bob', email: 'bob@uni.test', invitedAt: new Date() },
  ];
  await database().cohort.create({ data: { name: 'Class', joinCode: 'ROWS', invitations: { create } } });
  expect(await send(lin, 'bob@uni.test')).toMatchObject({ kind: 'refused', field: 'email' });
  expect(await send(lin, 'lin@uni.test')).toMatchObject({ kind: 'done' });
});
