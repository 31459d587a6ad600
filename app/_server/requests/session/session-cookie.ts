/** The cookie that carries a session. next-auth sets it at sign-in, and pages and hot routes renew it. */
import { cookieLine, cookiesIn } from './cookie-jar.ts';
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

/** The token in a Cookie header. */
export const tokenIn = (header: string | null): string | undefined => cookiesIn(header).get(sessionCookie().name);

/** A Set-Cookie header for a new token. */
export function cookieFor(token: string): string {
  const { name, options } = sessionCookie();
  return cookieLine(name, token, { ...options, maxAge: sessionMaxAgeSeconds });
}

/** About a kilobyte each. */
const rememberedMax = 10_000;

/** Tokens that we sealed, oldest first. Decrypting one costs nearly as much as saving a draft. */
const remembered = new Map<string, Session>();

/** Null unless we sealed the token and it is unexpired. Only the database knows whether the session has ended. */
export async function sessionIn(token: string | undefined): Promise<Session | null> {
  if (token === undefined) return null;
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
