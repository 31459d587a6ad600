/**
 * The session of a page, an action or one of Next's routes. It identifies the user on every request, from the
 * database's current state. Hot routes have `withSession`.
 */
import { cookies, headers } from 'next/headers';
import { notFound, redirect } from 'next/navigation';
import { cache } from 'react';
import { signInPath } from '#contract/account/own-path.ts';
import { ownPathHeader } from '#contract/site/site-process.ts';
import { now } from '#domain/clock.ts';
import { database } from '#server/database.ts';
import { addressOf } from '../limit/address.ts';
import { actorOf, passesExamGate, type Actor, type DuringExam, type Visitor } from './actor.ts';
import { atExamGate, type Caller } from './caller.ts';
import { rememberBrowser } from './known-browser.ts';
import { sessionCookie, sessionSecret, sessionIn } from './session-cookie.ts';
import { keepSeen, listOwnSessions, recordSession, type OwnSession } from './session-rows.ts';
import { isDueForRenewal, sealToken, sessionMaxAgeSeconds, type Session } from './session-token.ts';

export type { Actor } from './actor.ts';

/**
 * The request's session and its owner. Null if nobody is signed in, the session has ended, or the account was removed.
 * Read once per page.
 */
const present = cache(async (): Promise<{ session: Session; actor: Actor } | null> => {
  const session = await ownSession();
  const actor = await actorOf(session, 'open');
  return session && actor && { session, actor };
});

/**
 * The user who calls an action or a route, for `answerJson` or `turnAway`. Renews the session once a day, so that a
 * daily user stays signed in, up to any fixed end (`sessionLasts`).
 */
export async function currentCaller(during: DuringExam = 'closed'): Promise<Caller> {
  const found = await present();
  if (found === null) return null;
  if (isDueForRenewal(found.session, now())) await renew(found.session);
  return atExamGate(found.actor, during);
}

/** The user who requests a page that also opens for visitors, or null. Redirects to their exam if it keeps them out. */
export async function optionalActor(during: DuringExam = 'closed'): Promise<Actor | null> {
  const actor = (await present())?.actor ?? null;
  if (actor !== null && !passesExamGate(actor, during)) redirect('/exam');
  return actor;
}

/** As `optionalActor`, for other pages and their forms. Redirects a signed-out user to sign in, and then back. */
export async function requireActor(during: DuringExam = 'closed'): Promise<Actor> {
  return (await optionalActor(during)) ?? redirect(signInPath((await headers()).get(ownPathHeader)));
}

/** The signed-in user, if they are an operator. Other users get a 404. */
export async function requireOperator(): Promise<Actor> {
  const actor = await requireActor();
  if (!actor.operator) notFound();
  return actor;
}

/** Lists the current user's sessions. The list is empty if nobody is signed in. */
export async function ownSessions(): Promise<OwnSession[]> {
  const found = await present();
  if (found === null) return [];
  const sessions = await listOwnSessions(database(), found.session);
  if (sessions.some(({ current }) => current)) return sessions;
  // This session began before sessions had rows, and has not been renewed since.
  await keepSeen(database(), found.session, (await headers()).get('user-agent'));
  return listOwnSessions(database(), found.session);
}

/** Gives this browser a new session. `endsBy` is its fixed end (`sessionLasts`), or null if it may renew for ever. */
export async function beginSession(accountId: string, sessionVersion: number, endsBy: Date | null): Promise<void> {
  const session = { accountId, version: sessionVersion };
  const id = await recordSession(database(), session, (await headers()).get('user-agent'), endsBy);
  setSessionCookie(await cookies(), await sealToken({ ...session, id }, sessionSecret()));
  await rememberBrowser(await cookies(), accountId);
}

/** The fixed end of this browser's session, which a session that replaces it must inherit. */
export async function ownFixedEnd(): Promise<Date | null> {
  const session = await ownSession();
  const row = session && (await database().session.findUnique({ where: { id: session.id } }));
  return row?.endsBy ?? null;
}

async function renew(session: Session): Promise<void> {
  const token = await sealToken(session, sessionSecret());
  const jar = await cookies();
  try {
    setSessionCookie(jar, token);
  } catch {
    // The caller is a page, which cannot set cookies, and Next only reveals that by throwing. The next action or save
    // renews the session.
    return;
  }
  await keepSeen(database(), session, (await headers()).get('user-agent'));
}

/** The session in this browser's cookie. Only the database knows whether it has ended since. */
async function ownSession(): Promise<Session | null> {
  return sessionIn((await cookies()).get(sessionCookie().name)?.value);
}

function setSessionCookie(jar: Awaited<ReturnType<typeof cookies>>, token: string): void {
  const { name, options } = sessionCookie();
  jar.set(name, token, { ...options, maxAge: sessionMaxAgeSeconds });
}

/** The request's session, unless it has ended. It ignores exams, so it is only for signing in and for a known actor. */
export const currentSession = async (): Promise<Session | null> => (await present())?.session ?? null;

/** Identifies the sender of a form that needs no account by network address, even if they are signed in. */
export const anybody = async (): Promise<Visitor> => ({
  address: addressOf((await headers()).get('x-forwarded-for')),
});
