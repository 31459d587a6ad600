import type { CredentialsConfig } from 'next-auth/providers/credentials';
import { expect, it, vi } from 'vitest';
import { hashPassword } from '#domain/account/password.ts';
import { database } from '#server/database.ts';
import { sessionCookie, sessionSecret } from '#server/requests/session/session-cookie.ts';
import { sealToken } from '#server/requests/session/session-token.ts';
import { jar } from '#server/testing/browser.ts';
import { sessionFor, someActor, withServerDatabase } from '#server/testing/database.ts';
import { storeSitting } from '#server/testing/exam.ts';
import { cohortOf } from '#server/work/review/testing/classroom.ts';
import { authOptions } from './auth-options.ts';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

it('during an exam, signing in again keeps its session only in its own browser', async () => {
  vi.stubEnv('NEXTAUTH_SECRET', 'a secret');
  const learner = await someActor();
  const password = 'correct horse battery staple';
  await database().account.update({ where: { id: learner.id }, data: { passwordHash: await hashPassword(password) } });
  const { sessionId } = await storeSitting(learner, await cohortOf());
  const provider = authOptions().providers[0]!.options as CredentialsConfig;
  const signIn = async () => (await provider.authorize({ email: learner.email, password }, {}))!.session;
  expect(await signIn()).not.toBe(sessionId);
  jar.set(sessionCookie().name, await sealToken(sessionFor(learner)!, sessionSecret()));
  expect(await signIn()).toBe(sessionId);
});
