/** The cookie that carries a session. next-auth sets it at sign-in, and pages and hot routes renew it. */
import { now } from '#domain/clock.ts';
import { sessionMaxAgeSeconds, openToken, type Session } from './session-token.ts';

const isSecure = (): boolean => process.env['NEXTAUTH_URL']?.startsWith('https://') ?? false;

/** The cookie's name and attributes. */
export const sessionCookie = () => ({
  name: isSecure() ? '__Secure-quorum-dojo' : 'quorum-dojo',
  options: { httpOnly: true, sameSite: 'lax' as const, path: '/', secure: isSecure() },
});

/** What seals the cookie's token. Throws if the launcher passed none down. */
export function sessionSecret(): string {
  const secret = process.env['NEXTAUTH_SECRET'];
  if (secret === undefined) throw new Error('NEXTAUTH_SECRET is not set.');
  return secret;
}

/** The token in a Cookie header. Of several it takes the last, as Next does, so that pages and routes agree. */
export function tokenIn(cookies: string | null): string | undefined {
  const start = `${sessionCookie().name}=`;
  return cookies
    ?.split(/; */)
    .findLast((cookie) => cookie.startsWith(start))
    ?.slice(start.length);
}

/** A Set-Cookie header for a new token. */
export function cookieFor(token: string): string {
  const { name, options } = sessionCookie();
  const flags = `${options.secure ? 'Secure; ' : ''}HttpOnly; SameSite=${options.sameSite}`;
  return `${name}=${token}; Path=${options.path}; Max-Age=${sessionMaxAgeSeconds}; ${flags}`;
}

/** About a kilobyte each. */
const rememberedMax = 10_000;

/** Tokens that we sealed, oldest first. Decrypting one costs nearly as much as saving a draft. */
const remembered = new Map<string, Session>();

/** Null unless we sealed the token and it is unexpired. Only the database knows whether the session has ended. */
export async function sessionIn(token: string): Promise<Session | null> {
  const known = remembered.get(token);
  if (known !== undefined && known.endsAt > now()) return known;
  remembered.delete(token);
  const session = await openToken(token, sessionSecret());
  if (session === null) return null;
  // A copy, because a slice would keep the whole header alive.
  remembered.set(structuredClone(token), session);
  if (remembered.size > rememberedMax) remembered.delete(remembered.keys().next().value!);
  return session;
}
