import { randomUUID } from 'node:crypto';
import { expect, it } from 'vitest';
import { withClock } from '#domain/clock.ts';
import { database } from '#server/database.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { actorOf } from './actor.ts';
import { endSession, endSessions } from './end-sessions.ts';
import { browserName, endOwnSession, keepSeen, listOwnSessions, recordSession } from './session-rows.ts';

withServerDatabase();

const firefox = 'Mozilla/5.0 (Windows NT 10.0; Win64; x64; rv:146.0) Gecko/20100101 Firefox/146.0';
const safari =
  'Mozilla/5.0 (iPhone; CPU iPhone OS 26_1 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/26.1 Mobile/15E148 Safari/604.1';
const monday = new Date('2026-03-02T10:00:00Z');
const friday = new Date('2026-03-06T10:00:00Z');

it('the session list names browsers in plain words', () => {
  expect(browserName(firefox)).toBe('Firefox on Windows');
  expect(browserName(safari)).toBe('Safari on iOS');
  for (const unknown of ['', null, undefined, 'a'.repeat(100_000)]) expect(browserName(unknown)).toBe('');
});

it('a user sees where they are signed in, and ends a session there at once', async () => {
  const { id: accountId } = await someActor();
  const session = { accountId, version: 1 };
  const there = await withClock(monday, () => recordSession(database(), session, safari));
  const here = await withClock(monday, () => recordSession(database(), session, firefox));
  const own = { ...session, id: here, endsAt: friday };
  const list = () => withClock(friday, () => listOwnSessions(database(), own));
  await withClock(friday, () => keepSeen(database(), { ...own, id: there }, safari));
  expect(await list()).toEqual([
    { id: here, browser: 'Firefox on Windows', startedAt: monday, seenAt: monday, current: true },
    { id: there, browser: 'Safari on iOS', startedAt: monday, seenAt: friday, current: false },
  ]);

  expect(await endOwnSession(database(), (await someActor()).id, there)).toBe(false);
  expect(await endOwnSession(database(), accountId, there)).toBe(true);
  expect(await endOwnSession(database(), accountId, there)).toBe(false);
  expect(await actorOf({ ...own, id: there })).toBeNull();
  expect(await actorOf(own)).not.toBeNull();
  expect(await list()).toHaveLength(1);
});

it('the session list omits sessions that were signed out, ended by a new password, or expired', async () => {
  const { id: accountId } = await someActor();
  const session = { accountId, version: 1 };
  const own = { ...session, id: randomUUID(), endsAt: friday };
  const list = (at = friday) => withClock(at, () => listOwnSessions(database(), own));
  const id = await withClock(monday, () => recordSession(database(), session, firefox));
  expect(await list()).toHaveLength(1);
  expect(await list(new Date('2026-04-02T10:00:00Z'))).toEqual([]);
  await endSession(database(), { ...own, id });
  expect(await list()).toEqual([]);
  // A cookie that was in flight neither revives an ended session nor puts it back on the list.
  await withClock(friday, () => keepSeen(database(), { ...own, id }, firefox));
  expect(await list()).toEqual([]);
  await endSessions(database(), accountId);
  expect(await actorOf(own)).toBeNull();
});
