/** The front's refusals. Next would answer most with 500 and a stack in the log, although the client is at fault. */
import type { IncomingMessage } from 'node:http';
import { bodyTooLarge } from '../../contract/access/body-limits.ts';
import { isWellFormed } from '../request-headers.ts';

export interface Refusal {
  status: number;
  text: string;
  headers?: Record<string, string>;
}

const methods = ['GET', 'HEAD', 'POST', 'PUT', 'PATCH', 'DELETE', 'OPTIONS'];

/**
 * Null if the site should answer. Call it after `normaliseForwarding`, which settles the host that Origin must name.
 */
export function refusalOf({
  method = 'GET',
  url = '/',
  headers,
}: Pick<IncomingMessage, 'method' | 'url' | 'headers'>): Refusal | null {
  if (!isWellFormed(url)) return { status: 400, text: 'Bad request.' };
  if (!methods.includes(method))
    return { status: 405, text: 'Method not allowed.', headers: { Allow: methods.join(', ') } };
  // Routes under /api check the origin themselves, each with its own answer.
  if (method !== 'POST' || url.startsWith('/api/')) return null;
  const host = String(headers['x-forwarded-host'] ?? headers.host)
    .split(',')[0]!
    .trim();
  if (headers.origin !== undefined && URL.parse(headers.origin)?.host !== host)
    return { status: 403, text: 'This form was sent from another site.' };
  return null;
}

/** Routes under /api refuse in JSON. Next shows a page's script only an answer in plain text. */
const refusal = (url: string | undefined, status: number, message: string, headers = {}): Refusal =>
  url?.startsWith('/api/')
    ? {
        status,
        text: JSON.stringify({ kind: 'refused', message }),
        headers: { ...headers, 'Content-Type': 'application/json' },
      }
    : { status, text: message, headers };

export const tooLarge = ({ url }: Pick<IncomingMessage, 'url'>): Refusal => refusal(url, 413, bodyTooLarge);

/** No page process answered. */
export const pagesAway = ({ url }: Pick<IncomingMessage, 'url'>): Refusal =>
  refusal(url, 503, 'The site is restarting. Try again in a moment.', {
    'Retry-After': '5',
    'Cache-Control': 'no-store',
  });
