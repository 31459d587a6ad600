import { randomUUID } from 'node:crypto';
import { encode } from 'next-auth/jwt';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { dayMs, hourMs } from '#contract/time-units.ts';
import { setPassword } from '#domain/account/set-password.ts';
import { database } from '#server/database.ts';
import { askRoute } from '#server/entrances/hot/testing/ask-route.ts';
import { postAuth } from '#server/entrances/sign-in/testing/post-auth.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { endAttempt, startAttempt } from '#server/work/attempt/actions.ts';
import { submitSolution } from '#server/work/submission/actions.ts';
import { endSessions, removeAndEndSessions } from './end-sessions.ts';
import { currentCaller } from './session.ts';

/**
 * A browser with one cookie, which it drops on expiry. `inPage` means that a page is rendering, when Next cannot set
 * cookies.
 */
const browser = vi.hoisted(() => ({
  cookie: null as { value: string; maxAge: number; endsAt: number } | null,
  sets: 0,
  inPage: false,
}));
vi.mock('next/headers', () => ({
  headers: async () => new Headers(),
  cookies: async () => ({
    get: () => (browser.cookie !== null && Date.now() < browser.cookie.endsAt ? browser.cookie : undefined),
    set(_name: string, value: string, { maxAge }: { maxAge: number }) {
      if (browser.inPage) throw new Error('Cookies can only be modified in a Server Action or Route Handler.');
      browser.cookie = { value, maxAge, endsAt: Date.now() + maxAge * 1000 };
      browser.sets += 1;
    },
  }),
}));

withServerDatabase();

const secret = 'a secret of these tests';
const signedInAt = new Date('2026-03-01T10:00:00Z').getTime();
const after = (ms: number): unknown => vi.setSystemTime(signedInAt + ms);

beforeEach(() => {
  process.env['NEXTAUTH_SECRET'] = secret;
  vi.useFakeTimers({ toFake: ['Date'], now: signedInAt });
  Object.assign(browser, { cookie: null, sets: 0, inPage: false });
});
afterEach(() => void vi.useRealTimers());

/** Creates a cookie as next-auth does at sign-in. */
async function signIn(accountId: string): Promise<void> {
  const value = await encode({ token: { sub: accountId, version: 1 }, secret });
  browser.cookie = { value, maxAge: 30 * 24 * 3600, endsAt: Date.now() + 30 * dayMs };
}

/** Creates a user who signed in on day 0. */
async function signedIn(): Promise<string> {
  const { id } = await someActor();
  await signIn(id);
  return id;
}

const save = async (attempt: string, base: number): Promise<Response> => {
  const body = JSON.stringify({ tab: randomUUID(), base, language: 'typescript', source: `revision ${base}` });
  const headers = { 'Content-Type': 'application/json', 'Sec-Fetch-Site': 'same-origin' };
  const cookie = `quorum-dojo=${browser.cookie!.value}`;
  const response = await askRoute(`/api/drafts/${attempt}`, { method: 'PUT', headers: { ...headers, cookie }, body });
  const [, value, maxAge] = /^quorum-dojo=(.+?);.* Max-Age=(\d+)/.exec(response.headers.get('set-cookie') ?? '') ?? [];
  if (value) browser.cookie = { value, maxAge: Number(maxAge), endsAt: Date.now() + Number(maxAge) * 1000 };
  return response;
};

async function signOut(): Promise<void> {
  await postAuth('signout', {}, `quorum-dojo=${browser.cookie!.value}`);
  browser.cookie = null;
}

describe('a learner', () => {
  it('a learner who starts an attempt 29 days after signing in can save, submit and finish on day 31', async () => {
    await signedIn();
    after(29 * dayMs);
    const started = await startAttempt({ kata: 'logical-clocks', mode: 'practice' });
    if (started.kind === 'refused') throw new Error(started.message);
    after(31 * dayMs);
    const { id } = started.attempt;
    expect((await save(id, 0)).status).toBe(200);
    const solution = { kata: 'logical-clocks', language: 'typescript', source: 'x', attempt: id } as const;
    expect(await submitSolution(solution)).toMatchObject({ kind: 'accepted', attempt: id });
    expect(await endAttempt({ attempt: id, as: 'handed-in' })).not.toMatchObject({ kind: 'refused' });
  });

  it('saving drafts is enough to keep a learner signed in', async () => {
    await signedIn();
    const started = await startAttempt({ kata: 'logical-clocks', mode: 'practice' });
    if (started.kind === 'refused') throw new Error(started.message);
    for (const base of [0, 1, 2, 3]) {
      after((base + 1) * 20 * dayMs);
      expect((await save(started.attempt.id, base)).status).toBe(200);
    }
  });

  it('a learner who is away for 30 days is signed out', async () => {
    await signedIn();
    after(10 * dayMs);
    expect(await currentCaller()).not.toBeNull();
    after(40 * dayMs - 1000);
    expect(await currentCaller()).not.toBeNull();
    after(70 * dayMs);
    expect(await currentCaller()).toBeNull();
  });
});

describe('a session', () => {
  it('a session is renewed once a day at most', async () => {
    await signedIn();
    for (let hour = 0; hour <= 72; hour += 1) {
      after(hour * hourMs);
      await currentCaller();
    }
    expect(browser.sets).toBe(2);
    expect(browser.cookie!.maxAge).toBe(30 * 24 * 3600);
  });

  it('a session is read but not renewed by a page, which cannot set cookies', async () => {
    const id = await signedIn();
    after(10 * dayMs);
    browser.inPage = true;
    expect(await currentCaller()).toMatchObject({ id });
    expect(browser.sets).toBe(0);
  });

  it('a signed-out session stays ended, even if a late response renews its cookie', async () => {
    await signedIn();
    const before = browser.cookie!;
    after(2 * dayMs);
    await currentCaller();
    const renewed = browser.cookie!;
    browser.cookie = before;
    await signOut();
    for (const cookie of [renewed, before]) {
      browser.cookie = cookie;
      expect(await currentCaller()).toBeNull();
    }
    expect(browser.sets).toBe(1);
  });

  it('the site remembers a signed-out session only until all its cookies have expired', async () => {
    await signedIn();
    const { cookie } = browser;
    await signOut();
    const isKnown = async () => (await database().session.count({ where: { endedAt: new Date(signedInAt) } })) > 0;
    for (const [day, known] of [
      [31, true],
      [61, false],
    ] as const) {
      after(day * dayMs);
      await signedIn();
      await signOut();
      expect(await isKnown()).toBe(known);
    }
    browser.cookie = { ...cookie!, endsAt: Infinity };
    expect(await currentCaller()).toBeNull();
  });

  it('next-auth’s session route reports a live session and renews it', async () => {
    const accountId = await signedIn();
    const asked = async (): Promise<unknown> => {
      const answer = await askRoute('/api/auth/session', {
        headers: { cookie: `quorum-dojo=${browser.cookie!.value}` },
      });
      return { ...(await answer.json()), isRenewed: answer.headers.has('set-cookie') };
    };
    after(10 * dayMs);
    const expires = new Date(signedInAt + 40 * dayMs).toISOString();
    expect(await asked()).toEqual({ accountId, version: 1, expires, isRenewed: true });
    const { cookie } = browser;
    await signOut();
    browser.cookie = cookie;
    after(12 * dayMs);
    expect(await asked()).toEqual({ isRenewed: false });
  });

  it.each([
    ['signing out everywhere', (id: string) => endSessions(database(), id)],
    ['a new password', (id: string) => setPassword(database(), id, 'a sentence that is newer')],
    ['the removal of the account', (id: string) => removeAndEndSessions(database(), id, null)],
  ])('a session ends with %s, renewed or not, and is not renewed any more', async (_what, end) => {
    const id = await signedIn();
    after(2 * dayMs);
    expect(await currentCaller()).not.toBeNull();
    await end(id);
    after(4 * dayMs);
    expect(await currentCaller()).toBeNull();
    expect(browser.sets).toBe(1);
  });

  it('signing out of one browser leaves another signed in', async () => {
    const id = await signedIn();
    const elsewhere = browser.cookie!;
    await signIn(id);
    await signOut();
    browser.cookie = elsewhere;
    expect(await currentCaller()).toMatchObject({ id });
  });

  it('a cookie opens no session if it is incomplete or sealed with another secret', async () => {
    const id = await signedIn();
    for (const value of [
      await encode({ token: { sub: id, version: 1 }, secret: 'another secret' }),
      await encode({ token: { sub: id }, secret }),
      'x',
      '',
    ]) {
      browser.cookie = { value, maxAge: 0, endsAt: Infinity };
      expect(await currentCaller()).toBeNull();
    }
  });
});
