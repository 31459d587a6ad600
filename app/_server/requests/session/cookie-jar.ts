/** A browser's cookies. Pages get them from Next, and hot routes from here. */
import { unescape } from 'node:querystring';

interface CookieOptions {
  httpOnly: boolean;
  sameSite: 'lax';
  path: string;
  secure: boolean;
  maxAge: number;
}

export interface CookieJar {
  get(name: string): { value: string } | undefined;
  set(name: string, value: string, options: CookieOptions): unknown;
}

/** Of several with one name it takes the last, as Next does, so that pages and routes agree. */
export const cookiesIn = (header: string | null): Map<string, string> =>
  new Map(
    [...(header ?? '').matchAll(/(?:^|; *)([^;= ]+)=([^;]*)/g)].map(([, name, value]) => [name!, unescape(value!)]),
  );

/** A Set-Cookie header. */
export function cookieLine(
  name: string,
  value: string,
  { httpOnly, sameSite, path, secure, maxAge }: CookieOptions,
): string {
  const flags = `${secure ? 'Secure; ' : ''}${httpOnly ? 'HttpOnly; ' : ''}SameSite=${sameSite}`;
  return `${name}=${encodeURIComponent(value)}; Path=${path}; Max-Age=${maxAge}; ${flags}`;
}

/** Reads a request's cookies, and writes to its answer's headers. */
export const jarOf = (cookies: ReadonlyMap<string, string>, answer: Headers): CookieJar => ({
  get: (name) => (cookies.has(name) ? { value: cookies.get(name)! } : undefined),
  set: (name, value, options) => answer.append('Set-Cookie', cookieLine(name, value, options)),
});
