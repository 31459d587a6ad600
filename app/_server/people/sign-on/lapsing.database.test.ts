import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { graceMs } from '#contract/attempt/attempt.ts';
import { withClock } from '#domain/clock.ts';
import { selectAttemptNews } from '#domain/work/summary/attempt-news.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { actorOf } from '#server/requests/session/actor.ts';
import { keepSeen, listOwnSessions, recordSession } from '#server/requests/session/session-rows.ts';
import type { Session } from '#server/requests/session/session-token.ts';
import { sessionFor, someActor, withServerDatabase } from '#server/testing/database.ts';
import { cohortOf } from '#server/work/review/testing/classroom.ts';
import { tokensWork } from '../token/bearer.ts';

withServerDatabase();

const issuer = 'http://127.0.0.1:1/';
beforeEach(
  () =>
    void vi.stubEnv('SIGN_ON_ISSUER', issuer).stubEnv('SIGN_ON_CLIENT_ID', 'a').stubEnv('SIGN_ON_CLIENT_SECRET', 'b'),
);
afterEach(() => void vi.unstubAllEnvs());

const hour = (hours: number, ms = 0) => new Date(Date.UTC(2030, 0, 1, hours) + ms);
const holdsAt = async (at: Date, session: Session | null) => (await withClock(at, () => actorOf(session))) !== null;

async function someSession(endsBy: Date | null, operator = false): Promise<Session> {
  const session = sessionFor(await someActor(operator))!;
  return { ...session, id: await withClock(hour(0), () => recordSession(database(), session, null, endsBy)) };
}

const timed = (from: number, to: number) =>
  ({ mode: 'timed', startedAt: hour(from), deadlineAt: hour(to), limitSeconds: 3600 }) as const;

it('a sign-on session ends on time everywhere, despite renewal and practice', async () => {
  const session = await someSession(hour(12));
  const attempt = await someAttempt(database(), session.accountId, { startedAt: hour(1) });
  await withClock(hour(11), () => keepSeen(database(), session, null));
  const read = () =>
    Promise.all([
      actorOf(session),
      selectAttemptNews(asViewer({ id: session.accountId }), attempt.id, session),
      listOwnSessions(database(), session),
    ]);
  expect(await withClock(hour(12, -1), read)).toEqual([expect.anything(), expect.anything(), [expect.anything()]]);
  expect(await withClock(hour(12), read)).toEqual([null, null, []]);
});

it('a sign-on session lasts to the end of a running attempt, with grace and grants, but not the next', async () => {
  const session = await someSession(hour(12));
  const { id } = await someAttempt(database(), session.accountId, timed(11, 14));
  await someAttempt(database(), session.accountId, { ...timed(13, 20), kata: 'raft-election' });
  expect(await holdsAt(hour(14, graceMs), session)).toBe(true);
  expect(await holdsAt(hour(14, graceMs + 1), session)).toBe(false);
  await database().attempt.update({ where: { id }, data: { deadlineAt: hour(15) } });
  expect(await holdsAt(hour(15), session)).toBe(true);
  expect(await holdsAt(hour(13), await someSession(hour(12)))).toBe(false);
});

it.each([
  ['before the end postpones nothing', 11, false],
  ['after the end leaves time to read the verdict', 13, true],
])('for an expiring sign-on session, an attempt submitted %s', async (_, ended, holds) => {
  const session = await someSession(hour(12));
  await someAttempt(database(), session.accountId, { ...timed(10, 15), endedAt: hour(ended), end: 'handed_in' });
  expect(await holdsAt(hour(14), session)).toBe(holds);
});

it('turning passwords off ends earlier password sessions, except an operator’s', async () => {
  const sessions = [await someSession(null), sessionFor(await someActor()), await someSession(null, true)];
  const holding = (at: Date) => Promise.all(sessions.map((session) => holdsAt(at, session)));
  expect(await holding(hour(13))).toEqual([true, true, true]);
  vi.stubEnv('SIGN_ON_ONLY', '1');
  expect(await holding(hour(11))).toEqual([true, false, true]);
  expect(await holding(hour(13))).toEqual([false, false, true]);
});

it('tokens stop 30 days after a sign-on, or at once for an unlinked account if passwords are off', async () => {
  const linked = await someActor();
  const unlinked = await someActor();
  const operator = await someActor(true);
  await database().identity.create({
    data: { issuer, subject: 'a', accountId: linked.id, linkedAt: hour(0), signedOnAt: hour(0) },
  });
  const working = async (days: number) => {
    const rows = await database().$queryRaw<
      { id: string }[]
    >`select id from "Account" where ${withClock(hour(24 * days), tokensWork)}`;
    return [linked, unlinked, operator].map(({ id }) => rows.some((row) => row.id === id));
  };
  expect(await working(29)).toEqual([true, true, true]);
  expect(await working(30)).toEqual([false, true, true]);
  vi.stubEnv('SIGN_ON_ONLY', '1');
  expect(await working(29)).toEqual([true, false, true]);
});

it('a sign-on session lasts through an exam that it began after its end', async () => {
  const session = await someSession(hour(12));
  const sitting = { examCohortId: await cohortOf(), assignment: 'logical-clocks', sitting: 1, sessionId: session.id };
  await someAttempt(database(), session.accountId, { ...timed(13, 15), ...sitting });
  expect(await withClock(hour(15), () => actorOf(session, 'seated'))).not.toBeNull();
  expect(await withClock(hour(16), () => actorOf(session, 'seated'))).toBeNull();
});
