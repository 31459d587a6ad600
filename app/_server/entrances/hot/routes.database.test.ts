import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { fromThisMachineHeader } from '#contract/site/site-process.ts';
import { database } from '#server/database.ts';
import { endSessions } from '#server/requests/session/end-sessions.ts';
import { sealToken, type Session } from '#server/requests/session/session-token.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { storeSitting } from '#server/testing/exam.ts';
import { withSession } from './routes.ts';
import { askRoute } from './testing/ask-route.ts';

withServerDatabase();

const secret = 'a secret of these tests';
const signedInAt = new Date('2026-03-01T10:00:00Z').getTime();
const afterHours = (hours: number): unknown => vi.setSystemTime(signedInAt + hours * 3_600_000);

beforeEach(() => {
  vi.stubEnv('NEXTAUTH_SECRET', secret);
  vi.useFakeTimers({ toFake: ['Date'], now: signedInAt });
});
afterEach(() => void vi.useRealTimers().unstubAllEnvs());

async function signIn(): Promise<{ accountId: string; cookie: string }> {
  const { id: accountId } = await someActor();
  return { accountId, cookie: `quorum-dojo=${await sealToken({ accountId, version: 1 }, secret)}` };
}

/** The session that a route gets, and the cookie that its answer sets. */
async function visit(cookie: string): Promise<{ session: Session | null; set: string | null }> {
  let session: Session | null = null;
  const { headers } = await withSession(new Request('http://dojo.test', { headers: { cookie } }), async (given) => {
    session = given;
    return new Response();
  });
  return { session, set: headers.get('set-cookie') };
}

test('a route gets the session among other cookies, and none from a forged one', async () => {
  const { accountId, cookie } = await signIn();
  expect(await visit(`quorum-dojo=old; ${cookie}; my-quorum-dojo=x`)).toMatchObject({
    session: { accountId },
    set: null,
  });
  const forged = await sealToken({ accountId, version: 1 }, 'another secret');
  for (const other of ['', 'quorum-dojo=', `quorum-dojo=${forged}`]) expect((await visit(other)).session).toBeNull();
});

test('a cookie is decrypted once, and still expires', async () => {
  const { cookie } = await signIn();
  expect((await visit(cookie)).session).toBe((await visit(cookie)).session);
  afterHours(30 * 24 + 1);
  expect(await visit(cookie)).toEqual({ session: null, set: null });
});

test('a cached cookie gives a 401 once its session has ended, and is not renewed', async () => {
  const { accountId, cookie } = await signIn();
  const list = () => askRoute('/api/katas/logical-clocks/submissions', { headers: { cookie } });
  expect((await list()).status).toBe(200);
  await endSessions(database(), accountId);
  afterHours(25);
  const answer = await list();
  expect([answer.status, answer.headers.get('set-cookie')]).toEqual([401, null]);
});

test('a session is renewed after a day, keeps its id, and is recorded as seen', async () => {
  const { cookie } = await signIn();
  afterHours(23);
  expect((await visit(cookie)).set).toBeNull();
  afterHours(25);
  const { session, set } = await visit(cookie);
  expect(set).toMatch(/^quorum-dojo=[\w.-]+; Path=\/; Max-Age=2592000; HttpOnly; SameSite=lax$/);
  expect(await visit(set!.split(';')[0]!)).toMatchObject({ session: { id: session!.id }, set: null });
  expect(await database().session.findUnique({ where: { id: session!.id } })).toMatchObject({ seenAt: new Date() });
});

test('a session is renewed during an exam too', async () => {
  const learner = await someActor();
  const cookie = `quorum-dojo=${await sealToken({ accountId: learner.id, version: 1 }, secret)}`;
  const cohort = await database().cohort.create({ data: { name: 'Spring', joinCode: learner.id } });
  await storeSitting(learner, cohort.id);
  afterHours(25);
  expect((await visit(cookie)).set).toMatch(/^quorum-dojo=/);
});

test('behind HTTPS, only the secure cookie counts and is renewed', async () => {
  vi.stubEnv('NEXTAUTH_URL', 'https://dojo.test');
  const { cookie } = await signIn();
  afterHours(25);
  expect((await visit(cookie)).session).toBeNull();
  expect((await visit(`__Secure-${cookie}`)).set).toMatch(/^__Secure-quorum-dojo=.*; Secure; HttpOnly;/);
});

test('the metrics include figures from the database and the processes', async () => {
  const text = await (await askRoute('/metrics', { headers: { [fromThisMachineHeader]: '1' } })).text();
  expect(text.split('\n')).toEqual(expect.arrayContaining(['dojo_database_up 1', 'process_cpu_seconds_total 1']));
});
