import { randomUUID } from 'node:crypto';
import { expect, it } from 'vitest';
import { makePasswordLink, selectPasswordLink, usePasswordLink } from '#domain/account/password-link.ts';
import { setPassword } from '#domain/account/set-password.ts';
import { withClock } from '#domain/clock.ts';
import { database } from '#server/database.ts';
import { forgetTries } from '#server/requests/limit/sign-in-tries.ts';
import { actorOf } from '#server/requests/session/actor.ts';
import { removeAndEndSessions } from '#server/requests/session/end-sessions.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { authenticate } from './authenticate.ts';
import { requestPassword } from './password-links.ts';
import { listPeople } from './people.ts';

withServerDatabase();

const password = 'a sentence that is newer';
const noon = new Date('2026-11-22T12:00:00Z');
const hoursLater = (hours: number): Date => new Date(noon.getTime() + hours * 3_600_000);

async function linkFor(accountId: string, by: string | null = null): Promise<string> {
  const made = await makePasswordLink(database(), accountId, by);
  if (made.kind === 'refused') throw new Error(made.message);
  return made.token;
}

const use = (token: string, to = password) => usePasswordLink(database(), token, to);
const stateOf = async (token: string) => (await selectPasswordLink(database(), token)).kind;

it('a password link works once, ends all earlier sessions and names its account', async () => {
  const lin = await someActor();
  const session = { id: randomUUID(), accountId: lin.id, version: 1, endsAt: hoursLater(1) };
  expect(await actorOf(session)).not.toBeNull();
  const token = await linkFor(lin.id);
  expect(await selectPasswordLink(database(), token)).toMatchObject({ kind: 'open', name: lin.name, email: lin.email });
  expect(await use(token)).toEqual({ kind: 'set', accountId: lin.id, email: lin.email });
  expect(await use(token, 'another sentence of mine')).toEqual({ kind: 'used' });
  expect(await actorOf(session)).toBeNull();
  expect(await authenticate({ email: lin.email, password }, 'a')).toMatchObject({ accountId: lin.id });
});

it('simultaneous uses of a password link set only one password', async () => {
  const { id, email } = await someActor();
  const token = await linkFor(id);
  const passwords = [1, 2, 3, 4].map((each) => `sentence number ${each}`);
  const uses = await Promise.all(passwords.map((each) => use(token, each)));
  expect(uses.map(({ kind }) => kind).toSorted()).toEqual(['set', 'used', 'used', 'used']);
  const winner = passwords[uses.findIndex(({ kind }) => kind === 'set')]!;
  expect(await authenticate({ email, password: winner }, 'b')).toMatchObject({ accountId: id });
  expect((await database().account.findUniqueOrThrow({ where: { id } })).sessionVersion).toBe(2);
});

it('a password link allows an immediate sign-in after the old password’s tries were used up', async () => {
  const { id, email } = await someActor();
  await setPassword(database(), id, 'correct horse battery');
  for (let tries = 0; tries < 5; tries += 1) await authenticate({ email, password: `perhaps ${tries}` }, 'e');
  await use(await linkFor(id));
  expect(await authenticate({ email, password }, 'e')).toMatchObject({ kind: 'refused' });
  await forgetTries({ id, email }, 'e', null);
  expect(await authenticate({ email, password }, 'e')).toMatchObject({ accountId: id });
});

it('a password link works for 24 hours, and leaves the old password good until it is used', async () => {
  const { id, email } = await someActor();
  await setPassword(database(), id, 'correct horse battery');
  const token = await withClock(noon, () => linkFor(id));
  expect(await authenticate({ email, password: 'correct horse battery' }, 'c')).toMatchObject({ accountId: id });
  expect(await withClock(hoursLater(23.9), () => stateOf(token))).toBe('open');
  expect(await withClock(hoursLater(24), () => use(token))).toEqual({ kind: 'expired' });
});

it('a newer password link cancels the older one, even if both are created at once', async () => {
  const { id } = await someActor();
  const first = await withClock(noon, () => linkFor(id));
  const both = await withClock(hoursLater(1), () => Promise.all([linkFor(id), linkFor(id)]));
  await withClock(hoursLater(2), async () => {
    expect(await use(first)).toEqual({ kind: 'replaced' });
    expect((await Promise.all(both.map(stateOf))).filter((kind) => kind === 'open')).toHaveLength(1);
  });
});

it('a password link stops working after a password change or the account’s removal', async () => {
  const lin = await someActor();
  const mallory = await someActor();
  const ofLin = await linkFor(lin.id);
  const ofMallory = await linkFor(mallory.id);
  await setPassword(database(), lin.id, 'correct horse battery');
  await removeAndEndSessions(database(), mallory.id, null);
  expect(await use(ofLin)).toEqual({ kind: 'expired' });
  expect(await use(ofMallory)).toEqual({ kind: 'unknown' });
  expect(await makePasswordLink(database(), mallory.id, null)).toMatchObject({ kind: 'refused' });
  for (const guess of ['', 'a guess', '\u0000'.repeat(50)]) expect(await use(guess)).toEqual({ kind: 'unknown' });
});

it('a password link is stored only as a hash, and logged with its creator and recipient', async () => {
  const olga = await someActor(true);
  const lin = await someActor();
  const token = await linkFor(lin.id, olga.id);
  await linkFor(lin.id);
  const rows = await database().passwordLink.findMany({ where: { accountId: lin.id } });
  expect(rows.every(({ tokenHash }) => tokenHash.length === 32)).toBe(true);
  expect(JSON.stringify(rows)).not.toContain(token);
  const changes = await database().change.findMany({ where: { aboutId: lin.id }, orderBy: { id: 'asc' } });
  expect(changes).toMatchObject([
    { kind: 'password-link-made', byId: olga.id },
    { kind: 'password-reset', byId: null },
  ]);
  expect(JSON.stringify(changes)).not.toContain(token);
});

it('the operator sees a password request first in the list, until the password is set', async () => {
  const olga = await someActor(true);
  const lin = await someActor();
  const seen = async () => {
    const { waiting, rows } = await listPeople(olga, { find: '', most: 1 });
    return { waiting, first: rows[0]!.passwordAskedAt && rows[0]!.id };
  };
  await requestPassword(database(), 'nobody@example.test');
  expect(await seen()).toEqual({ waiting: 0, first: null });
  await requestPassword(database(), lin.email);
  expect(await seen()).toEqual({ waiting: 1, first: lin.id });
  const token = await linkFor(lin.id, olga.id);
  expect(await seen()).toEqual({ waiting: 0, first: lin.id });
  await use(token);
  expect(await seen()).toEqual({ waiting: 0, first: null });
});
