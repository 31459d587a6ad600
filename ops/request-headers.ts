/** Header changes that the server makes before the site sees a request. */
import type { IncomingHttpHeaders, IncomingMessage } from 'node:http';
import type { Settings } from './settings.ts';

/**
 * Rewrites the forwarding headers, so that the site trusts nothing that a client claims:
 *
 * - X-Forwarded-For becomes the client's address alone. Without a trusted proxy, that is the socket's. Behind one, it
 *   is the last entry, the only one that the proxy itself wrote.
 * - X-Forwarded-Host becomes the host in Origin if one of the site's own pages sent the request. Next accepts a form
 *   only if the two match, and a proxy may request another host than the browser did, as nginx does by default.
 * - X-Forwarded-Proto is removed. Next uses it to fetch the page that follows a form from this very process, which
 *   speaks no HTTPS.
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

/** An event stream is never compressed: the compressor would hold events back. */
export function keepEventStreamPlain(request: IncomingMessage): void {
  if (/^\/api\/.*\/events$/.test((request.url ?? '').split('?')[0]!)) delete request.headers['accept-encoding'];
}

/**
 * Allows nothing from other origins, and no inline script except Next's, which carry the nonce. Monaco needs inline
 * styles and blob workers. Development also needs `eval`, for React's stacks.
 */
export function contentSecurityPolicy(nonce: string, development: boolean): string {
  return [
    `default-src 'self'`,
    `script-src 'self' 'nonce-${nonce}'${development ? ` 'unsafe-eval'` : ''}`,
    `style-src 'self' 'unsafe-inline'`,
    `img-src 'self' data:`,
    `font-src 'self' data:`,
    `worker-src 'self' blob:`,
    `object-src 'none'`,
    `base-uri 'self'`,
    `form-action 'self'`,
    `frame-ancestors 'none'`,
  ].join('; ');
}

/** Whether a request's path can be percent-decoded. */
export function isWellFormed(url: string | undefined): boolean {
  try {
    return decodeURI(url ?? '/') !== '';
  } catch {
    return false;
  }
}
