import { randomUUID } from 'node:crypto';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { silentAfterMs, waitingForMs } from '#contract/exam/presence.ts';
import { checkNumber, listWaitingBrowsers } from '#domain/work/exam/seats.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import { missing, refused } from '#server/refusal.ts';
import { siteNews } from '#server/requests/event-stream/news.ts';
import { limits } from '#server/requests/limit/limits.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { endSession, endSessions } from '#server/requests/session/end-sessions.ts';
import { recordSession } from '#server/requests/session/session-rows.ts';
import type { Session } from '#server/requests/session/session-token.ts';
import { sessionFor, someActor, withServerDatabase } from '#server/testing/database.ts';
import { examKata, examMinute, inBrowser, storeSitting } from '#server/testing/exam.ts';
import { listening } from '#server/testing/streams.ts';
import { admit, answerPresence } from './requests.ts';

withServerDatabase();

beforeEach(() => void vi.useFakeTimers({ toFake: ['Date'], now: examMinute(0) }));
afterEach(() => void vi.useRealTimers());
const pass = (ms: number): unknown => vi.setSystemTime(Date.now() + ms);

async function signIn(learner: Actor): Promise<Session> {
  const session = sessionFor(learner)!;
  return { ...session, id: await recordSession(database(), session, null) };
}

async function someSitting() {
  const learner = await someActor();
  const instructor = await someActor();
  const memberships = { create: { accountId: instructor.id, role: 'instructor' } } as const;
  const cohort = await database().cohort.create({ data: { name: 'Spring', joinCode: randomUUID(), memberships } });
  const { id: attempt } = await storeSitting(learner, cohort.id);
  return {
    learner,
    instructor,
    cohort: cohort.id,
    attempt,
    first: sessionFor(learner)!,
    second: await signIn(learner),
  };
}

const post = (session: Session | null, site = 'same-origin'): Promise<Response> =>
  answerPresence(session, new Request('http://dojo.test', { method: 'POST', headers: { 'sec-fetch-site': site } }));
const report = async (session: Session | null): Promise<unknown> => (await post(session)).json();

test('the exam’s session writes, another waits with the clock and the notice, and the end frees both', async () => {
  const { cohort, attempt, first, second } = await someSitting();
  await database().cohort.update({ where: { id: cohort }, data: { notice: 'Read stage 2.', noticeAt: new Date() } });
  expect(await report(first)).toEqual({ kind: 'writing' });
  expect(await report(second)).toEqual({
    kind: 'waiting',
    serverNow: Date.now(),
    deadlineAt: examMinute(30).getTime(),
    notice: { text: 'Read stage 2.', at: Date.now() },
  });
  expect(await listWaitingBrowsers(asCohort(cohort))).toMatchObject([
    { session: second.id, checkNumber: checkNumber(second.id) },
  ]);
  await database().attempt.update({ where: { id: attempt }, data: { endedAt: new Date(), end: 'handed_in' } });
  for (const session of [first, second]) expect(await report(session)).toEqual({ kind: 'no-exam' });
  expect(await listWaitingBrowsers(asCohort(cohort))).toEqual([]);
});

test('the site notes no report from another site, an ended session or an account over its limit', async () => {
  const { learner, attempt, first, second } = await someSitting();
  expect((await post(second, 'cross-site')).status).toBe(403);
  await endSession(database(), first);
  for (const session of [first, null]) expect(await report(session)).toEqual({ kind: 'signed-out' });
  while (!(await limits.presence.isUsedUp(learner.id))) await limits.presence.take(learner.id);
  expect((await post(second)).status).toBe(429);
  expect(await database().examBrowser.count({ where: { attemptId: attempt } })).toBe(0);
});

test('the room hears only of a new waiter and of a return from silence', async () => {
  const { cohort, first, second } = await someSitting();
  await listening();
  const hear = vi.fn();
  onTestFinished(siteNews().subscribe(hear, cohort));
  async function newsFrom(...sessions: Session[]): Promise<number> {
    hear.mockClear();
    for (const session of sessions) await report(session);
    await listening();
    return hear.mock.calls.length;
  }
  expect(await newsFrom(first, first)).toBe(0);
  expect(await newsFrom(second, second)).toBe(1);
  pass(silentAfterMs);
  expect(await newsFrom(first, first)).toBe(1);
});

test('a sitting keeps its own browser and its five latest waiters', async () => {
  const { learner, attempt, first } = await someSitting();
  const others = await Promise.all(Array.from({ length: 7 }, () => signIn(learner)));
  for (const session of [first, ...others]) {
    await report(session);
    pass(1);
  }
  const rows = await database().examBrowser.findMany({ where: { attemptId: attempt }, orderBy: { seenAt: 'asc' } });
  expect(rows.map(({ sessionId }) => sessionId)).toEqual([first, ...others.slice(2)].map(({ id }) => id));
});

test('a double click on Admit moves the exam, ends the first session and is logged once', async () => {
  const { learner, instructor, cohort, attempt, first, second } = await someSitting();
  await report(first);
  await report(second);
  const click = () => admit(instructor, { attempt, session: second.id });
  expect(await Promise.all([click(), click()])).toEqual([{ kind: 'admitted' }, { kind: 'admitted' }]);
  expect(await report(second)).toEqual({ kind: 'writing' });
  expect(await report(first)).toEqual({ kind: 'moved' });
  expect(await inBrowser(learner)).toBeNull();
  expect(await listWaitingBrowsers(asCohort(cohort))).toEqual([]);
  expect(await database().change.findMany({ where: { cohortId: cohort } })).toMatchObject([
    { kind: 'browser-admitted', detail: { kata: examKata, attempt } },
  ]);
});

test('only a manager of the exam’s cohort admits, and only a session of that learner', async () => {
  const { learner, instructor, attempt, second } = await someSitting();
  const other = await someSitting();
  await report(second);
  await report(other.second);
  for (const actor of [learner, other.instructor])
    expect(await admit(actor, { attempt, session: second.id })).toEqual(refused(missing.attempt));
  expect(await admit(instructor, { attempt, session: other.second.id })).toMatchObject({ kind: 'refused' });
  expect(await admit(await someActor(true), { attempt, session: second.id })).toEqual({ kind: 'admitted' });
});

test.for<[string, (session: Session) => unknown]>([
  ['has stopped asking', () => pass(waitingForMs)],
  ['has signed out', (session) => endSession(database(), session)],
  ['was signed out by a new password', ({ accountId }) => endSessions(database(), accountId)],
])('an instructor cannot move an exam to a browser that %s', async ([, leave]) => {
  const { instructor, attempt, first, second } = await someSitting();
  await report(second);
  await leave(second);
  expect(await admit(instructor, { attempt, session: second.id })).toMatchObject({
    message: expect.stringContaining('no longer waiting'),
  });
  expect(await database().attempt.findUnique({ where: { id: attempt } })).toMatchObject({ sessionId: first.id });
});
