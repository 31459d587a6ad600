import { expect, it, vi } from 'vitest';
import { changeEmail } from '#domain/account/change-email.ts';
import { makePasswordLink, selectPasswordLink, usePasswordLink } from '#domain/account/password-link.ts';
import { confirmAddress, selectConfirmation } from '#domain/mail/confirmation.ts';
import { queueConfirmation } from '#domain/mail/outbox.ts';
import { database } from '#server/database.ts';
import { someActor } from '#server/testing/database.ts';
import { requestPassword } from '../account/password-links.ts';
import { listPeople } from '../account/people.ts';
import { selectOwnMail } from './queries.ts';
import { confirmed, deliver, down, inMinutes, withOutbox } from './testing/outbox.ts';

withOutbox();

const password = 'correct horse battery staple';
const stateOf = async (token: string) => (await selectPasswordLink(database(), token)).kind;
const tokens = async () => (await deliver()).map(({ token }) => token);
const asked = (email: string) => requestPassword(database(), email).then(tokens);
const fromOperator = async (id: string) => ((await makePasswordLink(database(), id, null)) as { token: string }).token;

it('a confirmation link works only for its own account, and only for three days', async () => {
  const owner = await someActor();
  const stranger = await someActor();
  await queueConfirmation(database(), owner.id);
  const [token = ''] = await tokens();
  expect(await confirmAddress(database(), stranger, token)).toBe('unknown');
  expect(await inMinutes(73 * 60, () => confirmAddress(database(), owner, token))).toBe('expired');
  expect(await selectConfirmation(database(), owner, token)).toBe('open');
  expect(await asked(owner.email)).toEqual([]);
  expect(await confirmAddress(database(), owner, token)).toBe('confirmed');
  expect(await asked(owner.email)).toHaveLength(1);
  await inMinutes(8 * 24 * 60, deliver);
  expect(await database().mail.count()).toBe(0);
});

it('a link that went to an earlier address no longer works', async () => {
  const owner = await someActor();
  await queueConfirmation(database(), owner.id);
  const [confirmation = ''] = await tokens();
  await confirmed(owner);
  await changeEmail(database(), owner.id, owner.email);
  const links = [await fromOperator(owner.id), ...(await asked(owner.email))];
  await requestPassword(database(), owner.email);

  const moved = { ...owner, email: `new.${owner.email}` };
  await changeEmail(database(), owner.id, moved.email);
  expect(await deliver()).toMatchObject([{ to: moved.email, name: '', subject: expect.stringContaining('Confirm') }]);
  expect(await Promise.all(links.map(stateOf))).toEqual(['open', 'expired']);
  for (const seen of [owner, moved]) expect(await confirmAddress(database(), seen, confirmation)).toBe('moved');
  expect(await selectOwnMail(moved)).toMatchObject({ kind: 'unconfirmed' });
});

it.each([{ removedAt: new Date(0) }, { demo: true }, { passwordHash: null }])(
  'an account with %j gets no password link by mail',
  async (data) => {
    const { id, email } = await confirmed(await someActor());
    await database().account.update({ where: { id }, data });
    expect(await asked(email)).toEqual([]);
  },
);

it('a stranger can neither flood a mailbox nor cancel a link', async () => {
  const { id, email } = await confirmed(await someActor());
  const links = [await fromOperator(id), ...(await asked(email))];
  await Promise.all(Array.from({ length: 6 }, () => requestPassword(database(), email)));
  // A mail settles all requests that are older than it. Without a later one, timing would decide how many go out.
  await inMinutes(1, () => requestPassword(database(), email));
  links.push(...(await tokens()));
  expect(await Promise.all(links.map(stateOf))).toEqual(Array(4).fill('open'));
  expect(await inMinutes(61, () => stateOf(links[1]!))).toBe('expired');
  await usePasswordLink(database(), links[1]!, password);
  expect(await Promise.all(links.map(stateOf))).toEqual(['expired', 'used', 'expired', 'expired']);
  expect(await inMinutes(61, () => asked(email))).toHaveLength(1);
});

it('the operator sees a password request until its mail has gone', async () => {
  const operator = await someActor(true);
  const waiting = async () => (await listPeople(operator, { find: '', most: 1 })).waiting;
  const before = await waiting();
  await requestPassword(database(), (await confirmed(await someActor())).email);
  await deliver(down);
  expect(await waiting()).toBe(before + 1);
  await inMinutes(1, deliver);
  expect(await waiting()).toBe(before);
});

it('only operators get password links by mail while passwords are off', async () => {
  vi.stubEnv('SIGN_ON_ONLY', '1');
  const learner = await confirmed(await someActor());
  const operator = await confirmed(await someActor(true));
  expect(await asked(learner.email)).toEqual([]);
  expect(await asked(operator.email)).toHaveLength(1);
  const token = await fromOperator(learner.id);
  expect(await usePasswordLink(database(), token, password)).toEqual({ kind: 'passwords-off' });
  expect(await stateOf(token)).toBe('open');
});
