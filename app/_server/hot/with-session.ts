/** Gives a hot route its request's session, as account/session.ts does for pages and actions. */
import { now } from '#domain/clock.ts';
import { actorOf } from '../session/actor.ts';
import { cookieFor, sessionSecret, tokenIn, sessionIn } from '../session/session-cookie.ts';
import { isDueForRenewal, sealToken, type Session } from '../session/session-token.ts';
import { keepSeen } from '../session/session-rows.ts';
import { database } from '../database.ts';

/** Only the database knows whether the session has ended since, so `answer` must ask it. */
export async function withSession(
  request: Request,
  answer: (session: Session | null) => Promise<Response>,
): Promise<Response> {
  const token = tokenIn(request.headers.get('cookie'));
  const session = token === undefined ? null : await sessionIn(token);
  if (session === null || !isDueForRenewal(session, now())) return answer(session);
  const [response, cookie] = await Promise.all([answer(session), renew(session, request)]);
  if (cookie !== null) response.headers.append('Set-Cookie', cookie);
  return response;
}

/** The new cookie, or null if the session has ended. A failure must not spoil the answer: the next request retries. */
async function renew(session: Session, { headers }: Request): Promise<string | null> {
  try {
    if ((await actorOf(session)) === null) return null;
    await keepSeen(database(), session, headers.get('user-agent'));
    return cookieFor(await sealToken(session, sessionSecret()));
  } catch (error) {
    console.error('accounts: a session was not renewed:', error);
    return null;
  }
}
