import { randomBytes, randomUUID } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { restoreAccount } from '#domain/account/restore-account.ts';
import { setPassword } from '#domain/account/set-password.ts';
import { hashToken } from '#domain/hash-token.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import { actorOf } from '#server/requests/session/actor.ts';
import { endSessions, removeAndEndSessions } from '#server/requests/session/end-sessions.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { saveDraft } from '#server/work/draft/save.ts';
import { authenticate } from './authenticate.ts';
import { createAccount, createFirstAccount } from './create-account.ts';
import { listPeople } from './people.ts';
import { installationIsNew, selectOptionalSetUpLink } from './queries.ts';

withServerDatabase();

const password = 'correct horse battery';
const newToken = (): string => randomBytes(32).toString('base64url');
const inMs = (ms: number): Date => new Date(Date.now() + ms);

async function printedLink(expiresAt = inMs(60_000)): Promise<string> {
  const token = newToken();
  await database().setUpLink.create({ data: { tokenHash: hashToken(token), expiresAt } });
  return token;
}

const ownerOf = (accountId: string, version: number) =>
  actorOf({ id: randomUUID(), accountId, version, endsAt: inMs(60_000) });

async function signedUp(): Promise<{ id: string; email: string }> {
  const email = `${randomUUID()}@example.test`;
  const creation = await createAccount(database(), { name: 'Lin', email, password });
  if (creation.kind !== 'created') throw new Error(creation.kind);
  return { id: creation.accountId, email };
}

describe('the first account', () => {
  it('an expired, unknown or malformed set-up link creates no account', async () => {
    for (const token of [await printedLink(inMs(-1)), newToken(), '', '\u0000'.repeat(50)]) {
      expect(await selectOptionalSetUpLink(token)).toBeNull();
      const creation = await createFirstAccount(database(), token, {
        name: 'Eve',
        email: 'eve@example.test',
        password,
      });
      expect(creation.kind).toBe('link-spent');
    }
    expect(await installationIsNew()).toBe(true);
  });

  it('simultaneous uses of set-up links create only one account', async () => {
    const links = [await printedLink(), await printedLink()];
    expect(await selectOptionalSetUpLink(links[0]!)).not.toBeNull();
    const creations = await Promise.all(
      Array.from({ length: 6 }, (_, index) =>
        createFirstAccount(database(), links[index % 2]!, {
          name: 'Olga',
          email: `olga${index}@example.test`,
          password,
        }),
      ),
    );
    expect(creations.map(({ kind }) => kind).sort()).toEqual(['created', ...Array<string>(5).fill('link-spent')]);
    expect(await database().account.findMany({ select: { operator: true } })).toEqual([{ operator: true }]);
    expect(await selectOptionalSetUpLink(links[0]!)).toBeNull();
    expect(await selectOptionalSetUpLink(links[1]!)).toBeNull();
  });
});

describe('an account', () => {
  it('simultaneous sign-ups with one email create only one account', async () => {
    const account = { name: 'Twin', email: 'twin@example.test', password };
    const creations = await Promise.all([1, 2, 3].map(() => createAccount(database(), account)));
    expect(creations.map(({ kind }) => kind).sort()).toEqual(['created', 'email-taken', 'email-taken']);
  });

  it('sign-in ignores the email’s case, and the database holds no readable password', async () => {
    const { id, email } = await signedUp();
    expect(await authenticate({ email: email.toUpperCase(), password }, 'a')).toMatchObject({ accountId: id });
    const { passwordHash } = await database().account.findUniqueOrThrow({ where: { id } });
    expect(passwordHash).toMatch(/^\$argon2id\$v=19\$m=19456,t=2,p=1\$/);
  });

  it('raising an account’s session version ends its sessions', async () => {
    const { id } = await signedUp();
    expect(await ownerOf(id, 1)).toMatchObject({ id, operator: false });
    await endSessions(database(), id);
    expect(await ownerOf(id, 1)).toBeNull();
    expect(await setPassword(database(), id, 'another password')).toBe(3);
    expect(await ownerOf(id, 2)).toBeNull();
    expect(await ownerOf(id, 3)).not.toBeNull();
  });

  it('a removed account loses its access and standalone drafts, but keeps its work', async () => {
    const { id, email } = await signedUp();
    const { id: attemptId } = await someAttempt(database(), id);
    const solution = { kata: 'logical-clocks', language: 'typescript', source: new Uint8Array() };
    await database().submission.create({ data: { accountId: id, attemptId, ...solution } });
    const begun = { tab: randomUUID(), base: 0, prose: { sentence: 'A leader' } };
    const lin = { id, name: 'Lin', email, operator: false };
    const save = () => saveDraft(lin, { standalone: { kind: 'explanation', kata: 'raft-election' } }, begun);
    expect(await save()).toMatchObject({ kind: 'saved' });
    expect(await removeAndEndSessions(database(), id, null)).toBe(true);
    expect(await removeAndEndSessions(database(), id, null)).toBe(false);
    for (const version of [1, 2]) expect(await ownerOf(id, version)).toBeNull();
    expect(await authenticate({ email, password }, 'b')).toMatchObject({ kind: 'refused' });
    expect(await createAccount(database(), { name: 'Lin', email, password })).toEqual({ kind: 'removed' });
    const operator = { id: randomUUID(), name: 'Olga', email: '', operator: true };
    const { rows } = await listPeople(operator, { find: email, most: 50 });
    expect(rows).toMatchObject([{ id, submissions: 1, removedAt: expect.any(Date) }]);
    // A save that was in flight when the account was removed restores nothing.
    expect(await save()).toMatchObject({ kind: 'refused', because: 'unknown' });
    expect(await database().standaloneDraft.count({ where: { accountId: id } })).toBe(0);
  });

  it('a restored account accepts its old password, but none of its old sessions', async () => {
    const { id, email } = await signedUp();
    await database().completionRecord.create({
      data: { accountId: id, token: id, name: 'Lin', evidence: {}, issuedAt: new Date() },
    });
    await removeAndEndSessions(database(), id, null);
    expect(await restoreAccount(database(), id, null)).toBe(true);
    expect(await restoreAccount(database(), id, null)).toBe(false);
    expect(await authenticate({ email, password }, 'h')).toMatchObject({ accountId: id, sessionVersion: 3 });
    for (const version of [1, 2]) expect(await ownerOf(id, version)).toBeNull();
    expect(await database().completionRecord.count({ where: { accountId: id, withdrawnAt: null } })).toBe(0);
    const kept = await database().change.findMany({ where: { aboutId: id }, orderBy: { id: 'asc' } });
    expect(kept.map(({ kind }) => kind)).toEqual(['account-removed', 'account-restored']);
  });
});
