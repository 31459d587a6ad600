/** The one module that knows how sessions are kept: who is asking, on every request, as the database has it now. */
import { cookies, headers } from 'next/headers';
import { notFound, redirect } from 'next/navigation';
import { cache } from 'react';
import { now } from '../../../records/clock.ts';
import { database } from '../database.ts';
import { authOptions, sessionCookie } from './auth-options.ts';
import { actorOfSession } from './actor.ts';
import type { Actor } from './actor.ts';
import { signInPath } from './own-path.ts';
import { rememberBrowser } from './remember-browser.ts';
import { isDueForRenewal, openToken, sealToken, sessionMaxAgeSeconds } from './session-token.ts';
import type { Session } from './session-token.ts';
import { keepSeen, listOwnSessions, recordSession } from './sessions.ts';
import type { OwnSession } from './sessions.ts';

export type { Actor } from './actor.ts';

/** The session that a request came with, and whose it is; null where nobody is signed in, it was ended, or the account was removed. Read once per page. */
const present = cache(async (): Promise<{ session: Session; actor: Actor } | null> => {
  const session = await ownSession();
  const actor = session && (await actorOfSession(database(), session));
  return session && actor && { session, actor };
});

/**
 * Who is asking by an action or a route; null where nobody is signed in. Gives the session its full time again, once a day: nobody who is
 * here every day is signed out, least of all in the middle of an attempt.
 */
export async function currentActor(): Promise<Actor | null> {
  const found = await present();
  if (found === null) return null;
  if (isDueForRenewal(found.session, now())) await renew(found.session);
  return found.actor;
}

/** What next-auth's own address tells of a session, `{}` where there is none. next-auth would renew any cookie, even that of an ended one. */
export async function tellSession(): Promise<{ expires?: Date; accountId?: string; version?: number }> {
  if ((await currentActor()) === null) return {};
  const { endsAt, accountId, version } = (await ownSession())!;
  return { expires: endsAt, accountId, version };
}

/** For what outlives a request: tells, as often as it is asked, whether the session that it began with still holds. */
export async function watchSession(): Promise<() => Promise<boolean>> {
  const session = await ownSession();
  return async () => session !== null && (await actorOfSession(database(), session)) !== null;
}

/** Who is asking for a page, or by a form of one; whoever is nobody goes to sign in and comes back to the page they asked for. */
export async function requireActor(): Promise<Actor> {
  const found = await present();
  if (found !== null) return found.actor;
  redirect(signInPath((await headers()).get('x-own-path')));
}

/** Who is asking, if they run the installation; for everybody else the page does not exist. */
export async function requireOperator(): Promise<Actor> {
  const actor = await requireActor();
  if (!actor.operator) notFound();
  return actor;
}

/** Where the one who asks is signed in; nowhere for nobody. */
export async function ownSessions(): Promise<OwnSession[]> {
  const found = await present();
  if (found === null) return [];
  const sessions = await listOwnSessions(database(), found.session);
  if (sessions.some(({ current }) => current)) return sessions;
  // It began before sessions had rows, and was not renewed since.
  await keepSeen(database(), found.session, (await headers()).get('user-agent'));
  return listOwnSessions(database(), found.session);
}

/** Gives this browser a new session, after `sessionVersion` was raised to end all others. */
export async function beginSession(accountId: string, sessionVersion: number): Promise<void> {
  const session = { accountId, version: sessionVersion };
  const id = await recordSession(database(), session, (await headers()).get('user-agent'));
  setSessionCookie(await cookies(), await sealToken({ ...session, id }, secret()));
  await rememberBrowser(accountId);
}

async function renew(session: Session): Promise<void> {
  const token = await sealToken(session, secret());
  const jar = await cookies();
  try {
    setSessionCookie(jar, token);
  } catch {
    // A page asked, which cannot set cookies; Next says so only when it tries. The next action or save renews the session.
    return;
  }
  await keepSeen(database(), session, (await headers()).get('user-agent'));
}

/** What this browser's cookie says. Whether the session was ended meanwhile only the database knows. */
async function ownSession(): Promise<Session | null> {
  const token = (await cookies()).get(sessionCookie().name)?.value;
  return token === undefined ? null : openToken(token, secret());
}

function setSessionCookie(jar: Awaited<ReturnType<typeof cookies>>, token: string): void {
  const { name, options } = sessionCookie();
  jar.set(name, token, { ...options, maxAge: sessionMaxAgeSeconds });
}

function secret(): string {
  const { secret } = authOptions();
  if (secret === undefined) throw new Error('NEXTAUTH_SECRET is not set.');
  return secret;
}
