/** Header changes that the front makes before a route or a page sees a request. */
import type { IncomingHttpHeaders, IncomingMessage } from 'node:http';
import { ownPathHeader } from '#contract/site/site-process.ts';
import type { Settings } from '../settings.ts';

/**
 * Rewrites the forwarding headers, so that the site trusts nothing that a client claims:
 *
 * - X-Forwarded-For becomes the client's address alone. Without a trusted proxy, that is the socket's. Behind one, it
 *   is the last entry, the only one that the proxy itself wrote.
 * - X-Forwarded-Host becomes the host in Origin if one of the site's own pages sent the request. Next accepts a form
 *   only if the two match, and a proxy may request another host than the browser did, as nginx does by default.
 * - X-Forwarded-Proto is removed. Next uses it to fetch the page that follows a form from the front, which speaks no
 *   HTTPS.
 */
export function normaliseForwarding(
  { headers, socket }: IncomingMessage,
  { trustProxy, publicUrl }: Pick<Settings, 'trustProxy' | 'publicUrl'>,
): void {
  const client =
    trustProxy &&
    String(headers['x-forwarded-for'] ?? '')
      .split(',')
      .at(-1)!
      .trim();
  const host = ownPageHost(headers, publicUrl) ?? (trustProxy && headers['x-forwarded-host']);
  for (const name of Object.keys(headers)) if (/^(x-forwarded-|forwarded$|x-real-ip$)/.test(name)) delete headers[name];
  headers['x-forwarded-for'] = client || (socket.remoteAddress ?? '');
  if (host) headers['x-forwarded-host'] = host;
}

/**
 * The host of the page that sent a request, if that page is the site's own. We know from PUBLIC_URL or from
 * Sec-Fetch-Site, which browsers omit on plain HTTP except for localhost. No page can forge that header or Origin.
 */
function ownPageHost({ origin, 'sec-fetch-site': site }: IncomingHttpHeaders, publicUrl: string): string | undefined {
  const isOwn = site === 'same-origin' || origin === new URL(publicUrl).origin;
  return isOwn ? URL.parse(origin ?? '')?.host : undefined;
}

/** Tells a page process what only the front knows, and overwrites a client's claims. */
export function prepareForPage(
  { headers, url = '/' }: IncomingMessage,
  { policy, requestId }: { policy: string; requestId: string },
): void {
  headers['content-security-policy'] = policy; // Where Next looks for the nonce.
  headers['x-request-id'] = requestId;
  const own = URL.parse(url, 'http://site');
  // Next's router adds this to tell its own requests apart in caches.
  if (own?.searchParams.has('_rsc')) own.searchParams.delete('_rsc');
  headers[ownPathHeader] = own === null ? '/' : own.pathname + own.search;
  // Next is fetching the page that follows a form from itself, and would only decompress it again.
  if (headers['x-action-redirect'] !== undefined) delete headers['accept-encoding'];
}

/** A request's path with its dots resolved. Null for a backslash or two slashes in a row, which Next redirects. */
export const pathOf = (url: string): string | null =>
  url.startsWith('/') && !/^[^?]*(\\|\/\/)/.test(url) ? new URL(url, 'http://site').pathname : null;

/** Whether a request's path can be percent-decoded. */
export function isWellFormed(url: string | undefined): boolean {
  try {
    return decodeURI(url ?? '/') !== '';
  } catch {
    return false;
  }
}
