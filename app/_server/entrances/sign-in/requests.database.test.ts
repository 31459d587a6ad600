import { beforeEach, expect, it, vi } from 'vitest';
import { examAheadHeader } from '#contract/exam/due.ts';
import { hashPassword } from '#domain/account/password.ts';
import { withClock } from '#domain/clock.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { sessionCookie, sessionIn, sessionSecret, tokenIn } from '#server/requests/session/session-cookie.ts';
import { sealToken } from '#server/requests/session/session-token.ts';
import { sessionFor, someActor, withServerDatabase } from '#server/testing/database.ts';
import { examMinute, storeSitting } from '#server/testing/exam.ts';
import { dueExam } from '#server/work/exam/testing/candidate.ts';
import { cohortOf } from '#server/work/review/testing/classroom.ts';
import { cookiesOf, postAuth } from './testing/post-auth.ts';

withServerDatabase();
beforeEach(() => void vi.stubEnv('NEXTAUTH_SECRET', 'a secret'));

const password = 'correct horse battery staple';
const passwordHash = await hashPassword(password);

async function signIn({ id, email }: Actor, fields = {}, cookie = ''): Promise<Response> {
  await database().account.update({ where: { id }, data: { passwordHash } });
  return postAuth('callback/credentials', { email, password, ...fields }, cookie);
}

const sessionOf = (answer: Response) => sessionIn(tokenIn(cookiesOf(answer)));

it('a right password begins a session, and makes the browser known', async () => {
  const learner = await someActor();
  const answer = await signIn(learner, { json: '' });
  expect(answer.status).toBe(302);
  expect(await sessionOf(answer)).toMatchObject({ accountId: learner.id });
  expect(answer.headers.getSetCookie()).toContainEqual(expect.stringMatching(/^known-browser=.+; HttpOnly/));
});

it.each([
  ['a wrong password', { password: 'a guess at the password' }, 401, 'error=Incorrect'],
  ['another site’s form', { csrfToken: 'a guess' }, 200, 'csrf=true'],
])('%s begins no session', async (_, fields, status, why) => {
  const answer = await signIn(await someActor(), fields);
  expect([answer.status, await answer.json()]).toEqual([status, { url: expect.stringContaining(why) }]);
  expect(await sessionOf(answer)).toBeNull();
});

it('a sign-in leads to an exam from its opening until the learner has sat it', async () => {
  const { actor, ada } = await dueExam();
  const leadsToExam = async (minute: number) =>
    (await withClock(examMinute(minute), () => signIn(actor))).headers.has(examAheadHeader);
  expect([await leadsToExam(-1), await leadsToExam(0)]).toEqual([false, true]);
  const { id } = await ada.sit(1);
  expect(await leadsToExam(2)).toBe(true);
  await ada.finish(3, id);
  expect(await leadsToExam(4)).toBe(false);
});

it('during an exam, signing in again keeps its session only in its own browser', async () => {
  const learner = await someActor();
  const { sessionId } = await storeSitting(learner, await cohortOf());
  expect((await sessionOf(await signIn(learner)))!.id).not.toBe(sessionId);
  const cookie = `${sessionCookie().name}=${await sealToken(sessionFor(learner)!, sessionSecret())}`;
  expect((await sessionOf(await signIn(learner, {}, cookie)))!.id).toBe(sessionId);
});
