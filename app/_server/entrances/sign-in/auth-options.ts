/**
 * Configures next-auth: sign-in by email and password, and a signed cookie that only identifies the account, the
 * session and its version.
 */
import type { NextAuthOptions, User } from 'next-auth';
import { database } from '#server/database.ts';
import { addressOf } from '#server/requests/limit/address.ts';
import { endSession } from '#server/requests/session/end-sessions.ts';
import { rememberBrowser, thisBrowser } from '#server/requests/session/known-browser.ts';
import { sessionCookie, sessionIn } from '#server/requests/session/session-cookie.ts';
import { recordSession } from '#server/requests/session/session-rows.ts';
import { sessionMaxAgeSeconds, sessionOf } from '#server/requests/session/session-token.ts';
import { examSessionId } from '#server/requests/session/actor.ts';
import type { CookieJar } from '#server/requests/session/cookie-jar.ts';
import { dropArrival, markSignedOut } from '#server/requests/session/shared-computer.ts';
import { authenticate } from '#server/people/account/authenticate.ts';

declare module 'next-auth' {
  interface User {
    id: string;
    sessionVersion: number;
    /** The session's id. */
    session: string;
  }
}

/** For one request. */
export const authOptions = (jar: CookieJar, onSignIn: (accountId: string) => Promise<void>): NextAuthOptions => ({
  secret: process.env['NEXTAUTH_SECRET'],
  session: { strategy: 'jwt', maxAge: sessionMaxAgeSeconds },
  cookies: { sessionToken: sessionCookie() },
  pages: { signIn: '/sign-in', signOut: '/sign-in', error: '/sign-in' },
  logger: {
    error(code, detail) {
      const { message } = detail instanceof Error ? detail : detail.error;
      console.error(`accounts: ${code}: ${message}`);
    },
    warn() {},
    debug() {},
  },
  providers: [
    {
      id: 'credentials',
      name: 'Credentials',
      type: 'credentials',
      credentials: { email: { type: 'email' }, password: { type: 'password' } },
      async authorize(credentials, request) {
        const told = request.headers ?? {};
        const address = addressOf(told['x-forwarded-for'] as string | undefined);
        const outcome = await authenticate(credentials, address, await thisBrowser(jar));
        // next-auth passes an error's message to the form unchanged.
        if (outcome.kind === 'refused') throw new Error(outcome.message);
        const { accountId, sessionVersion: version } = outcome;
        await rememberBrowser(jar, accountId);
        dropArrival(jar);
        const earlier = await sessionIn(jar.get(sessionCookie().name)?.value);
        const session =
          (await examSessionId(earlier, accountId)) ??
          (await recordSession(database(), { accountId, version }, told['user-agent'] as string | undefined));
        return { id: accountId, sessionVersion: version, session };
      },
    },
  ],
  events: {
    signIn: ({ user }) => onSignIn(user.id),
    async signOut({ token }) {
      const session = sessionOf(token);
      if (session !== null) await endSession(database(), session);
      markSignedOut(jar, true);
    },
  },
  callbacks: {
    jwt({ user }) {
      const { id: sub, sessionVersion: version, session } = user as User;
      return { sub, version, session };
    },
  },
});
