import { inspect } from 'node:util';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { tokensMax } from '#contract/api/token.ts';
import { makePasswordLink, usePasswordLink } from '#domain/account/password-link.ts';
import { restoreAccount } from '#domain/account/restore-account.ts';
import { setPassword } from '#domain/account/set-password.ts';
import { withClock } from '#domain/clock.ts';
import { database } from '#server/database.ts';
import { someToken } from '#server/people/token/testing/some-token.ts';
import { createToken, listOwnTokens, revokeToken } from '#server/people/token/tokens.ts';
import { asViewer } from '#server/readers.ts';
import { endSessions, removeAndEndSessions } from '#server/requests/session/end-sessions.ts';
import { ownLists } from '#server/summaries/own-data/download.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { storeSitting } from '#server/testing/exam.ts';
import { cohortOf } from '#server/work/review/testing/classroom.ts';
import { clientOf, practice } from './testing/client.ts';

withServerDatabase();

const inDays = (days: number) => new Date(Date.now() + days * 86_400_000);
const password = 'a sentence that is newer';
const wanted = { name: 'Laptop', scope: 'read', days: 7 } as const;

describe('a token', () => {
  it('a token names its owner, notes its use, outlives sessions and is never stored', async () => {
    const actor = await someActor();
    const { ask, token } = await clientOf(actor, 'read');
    expect(await listOwnTokens(actor.id)).toMatchObject([{ usedAt: null }]);
    await endSessions(database(), actor.id);
    const { body, headers } = await ask('/me');
    expect(body).toEqual({ ...actor, token: { name: 'Laptop', scope: 'read', expiresAt: expect.any(String) } });
    expect(headers.get('cache-control')).toBe('no-store');
    const usedAt = inDays(1);
    await withClock(usedAt, () => ask('/me'));
    expect(await ownLists['tokens']!(asViewer(actor))).toMatchObject([{ name: 'Laptop', usedAt }]);
    expect(inspect(await database().$queryRaw`select t::text from "PersonalToken" t`)).not.toContain(token.slice(-20));
  });

  it('a token works only if it is whole, unexpired and in the Bearer header', async () => {
    const { ask, said, token } = await clientOf(await someActor(), 'read');
    for (const authorization of ['', token, `Basic ${token}`, `Bearer ${token.slice(0, -1)}`]) {
      const answer = await ask(`/me?access_token=${token}`, { headers: { authorization } });
      expect([answer.said, answer.headers.get('www-authenticate')]).toEqual(['401 unauthenticated', 'Bearer']);
    }
    expect(await withClock(inDays(89), () => said('/me'))).toBe('200');
    expect((await withClock(inDays(90), () => ask('/me'))).body.error.message).toContain('expired');
  });

  it.each(
    Object.entries<(id: string) => Promise<unknown>>({
      'it is revoked': async (id) => revokeToken(id, (await listOwnTokens(id))[0]!.id),
      'the password is changed': (id) => setPassword(database(), id, password),
      async 'the password is reset'(id) {
        const link = await makePasswordLink(database(), id, null);
        return link.kind === 'made' && usePasswordLink(database(), link.token, password);
      },
      'the account is removed and restored': async (id) =>
        (await removeAndEndSessions(database(), id, null)) && restoreAccount(database(), id, null),
    }),
  )('a token ends when %s', async (_when, end) => {
    const actor = await someActor();
    const own = await clientOf(actor, 'read');
    const other = await clientOf(await someActor(), 'read');
    await end(actor.id);
    expect([await own.said('/me'), await other.said('/me')]).toEqual(['401 unauthenticated', '200']);
  });

  it('a token works only within 30 days of its owner’s last sign-on', async () => {
    const { id } = await someActor();
    await database().account.update({ where: { id }, data: { passwordHash: null } });
    await database().identity.create({
      data: { accountId: id, issuer: 'one', subject: id, linkedAt: inDays(-31), signedOnAt: inDays(-31) },
    });
    const { ask, said } = await clientOf({ id }, 'read');
    expect((await ask('/me')).body.error.message).toContain('single sign-on');
    await database().identity.updateMany({ where: { accountId: id }, data: { signedOnAt: inDays(-29) } });
    expect(await said('/me')).toBe('200');
  });

  it('a user cannot create a token from an ended session, or beyond the limit', async () => {
    const { id } = await someActor();
    await endSessions(database(), id);
    const create = async (sessionVersion = 2) => (await createToken(database(), { id, sessionVersion }, wanted)).kind;
    expect(await create(1)).toBe('refused');
    for (let made = 1; made < tokensMax; made++) await someToken(database(), { id }, 'read');
    expect((await Promise.all([create(), create()])).toSorted()).toEqual(['created', 'refused']);
    expect(await withClock(inDays(8), create)).toBe('created');
  });
});

it('the API says what is wrong with a request', async () => {
  const { ask } = await clientOf(await someActor(), 'practise');
  const post = (body: BodyInit, headers = {}) => ({ method: 'POST', body, headers });
  const inLatin1 = Buffer.from(JSON.stringify({ ...practice, source: '// Zoë' }), 'latin1');
  for (const [path, init, said, words] of [
    ['/nowhere', {}, '404 not-found', 'openapi.json'],
    ['/submissions', { method: 'DELETE' }, '405 wrong-method', 'GET or POST'],
    ['/submissions/7', {}, '404 not-found', '“id”'],
    ['/katas?limit=201', {}, '400 invalid', '1 to 200'],
    ['/katas?limit=many', {}, '400 invalid', '1 to 200'],
    ['/katas?limit=1&limit=2', {}, '400 invalid', 'once'],
    ['/katas?page=2', {}, '400 invalid', 'page'],
    ['/katas?cursor=null', {}, '400 invalid', '“cursor”'],
    ['/submissions?cursor=null', {}, '400 invalid', '“cursor”'],
    ['/submissions?kata=%00', {}, '400 invalid', '“kata”'],
    ['/submissions?kata=raft', {}, '404 not-found', 'Kata'],
    ['/submissions', post('{'), '400 invalid', 'JSON'],
    ['/submissions', post('null'), '400 invalid', 'body'],
    ['/submissions', post(inLatin1), '400 invalid', 'UTF-8'],
    ['/submissions', post('{}', { 'content-type': 'text/plain' }), '415 not-json', 'Content-Type'],
  ] as const)
    expect(await ask(path, init), path).toMatchObject({
      said,
      body: { error: { message: expect.stringContaining(words) } },
    });
});

it.each([
  ['api', 299, '/me'],
  ['api-export', 29, '/cohorts/00000000-0000-0000-0000-000000000000/export/matrix.csv'],
])('the API applies the limit %s to all of an account’s tokens together', async (limit, points, path) => {
  const actor = await someActor();
  await database().rateLimit.create({ data: { key: `${limit}:${actor.id}`, points, expire: inDays(1).getTime() } });
  expect(await (await clientOf(actor, 'read')).said(path)).not.toBe('429 rate-limited');
  const { said, headers } = await (await clientOf(actor, 'read')).ask(path);
  expect([said, headers.get('retry-after')]).toEqual(['429 rate-limited', expect.stringMatching(/^86\d{3}$/)]);
});

it('the API answers 503 if the database fails, and logs no token', async () => {
  const { ask, token } = await clientOf(await someActor(), 'read');
  const logged = vi.spyOn(console, 'error').mockReturnValue();
  await database().$executeRaw`alter table "PersonalToken" rename to away`;
  onTestFinished(async () => {
    logged.mockRestore();
    await database().$executeRaw`alter table away rename to "PersonalToken"`;
  });
  const { said, headers } = await ask('/me');
  expect([said, headers.get('retry-after')]).toEqual(['503 unavailable', '5']);
  expect(logged).toHaveBeenCalledOnce();
  expect(inspect(logged.mock.calls)).not.toContain(token);
});

it('no token works during its owner’s exam, and each works again afterwards', async () => {
  const actor = await someActor(true);
  const reading = await clientOf(actor, 'read');
  const practising = await clientOf(actor, 'practise');
  const { id } = await storeSitting(actor, await cohortOf());
  expect(await reading.said('/submissions')).toBe('403 in-exam');
  expect((await practising.submit()).body).toEqual({
    error: { code: 'in-exam', message: 'You’re sitting an exam. Your tokens will work again when it ends.' },
  });
  await database().attempt.update({ where: { id }, data: { endedAt: new Date(), end: 'handed_in' } });
  expect(await reading.said('/submissions')).toBe('200');
  expect(await practising.said('/me')).toBe('200');
});
