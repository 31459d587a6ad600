/** The routes under /api/auth, which sign in with a password and sign out. */
import { examAheadHeader } from '#contract/exam/due.ts';
import type { HotRequest } from '#contract/site/hot-route.ts';
import { now } from '#domain/clock.ts';
import { json } from '#server/requests/request/answers.ts';
import { actorOf } from '#server/requests/session/actor.ts';
import { cookiesIn, jarOf } from '#server/requests/session/cookie-jar.ts';
import { isDueForRenewal, sessionMaxAgeSeconds, type Session } from '#server/requests/session/session-token.ts';
import { hasExamAhead } from '#server/work/exam/due.ts';
import { authOptions } from './auth-options.ts';
import { runNextAuth } from './run-next-auth.ts';

export function answerAuth(request: HotRequest, path: string[]): Promise<Response> {
  const headers = new Headers();
  const jar = jarOf(cookiesIn(request.headers.get('cookie')), headers);
  const options = authOptions(jar, async (accountId) => {
    if (await hasExamAhead(accountId)) headers.set(examAheadHeader, '1');
  });
  return runNextAuth(request, path, headers, options);
}

/** We answer /api/auth/session ourselves, because next-auth would renew any cookie, even that of an ended session. */
export async function answerSession(session: Session | null): Promise<Response> {
  if (session === null || (await actorOf(session, 'open')) === null) return json(200, {});
  const { accountId, version, endsAt } = session;
  const expires = isDueForRenewal(session, now()) ? new Date(now().getTime() + sessionMaxAgeSeconds * 1000) : endsAt;
  return json(200, { expires, accountId, version });
}
