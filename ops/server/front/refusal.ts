/** The front's refusals. Next would answer most with 500 and a stack in the log, although the client is at fault. */
import type { IncomingMessage } from 'node:http';
import { bodyTooLarge } from '#contract/access/body-limits.ts';
import { apiRoot, errorBody, type ErrorCode, errorStatuses } from '#contract/api/errors.ts';
import { isWellFormed } from './request-headers.ts';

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
  if (!isWellFormed(url)) return refusal(url, 'invalid', 'Bad request.');
  if (!methods.includes(method))
    return refusal(url, 'wrong-method', 'Method not allowed.', { Allow: methods.join(', ') });
  // Routes under /api check the origin themselves, each with its own answer.
  if (method !== 'POST' || url.startsWith('/api/')) return null;
  const host = String(headers['x-forwarded-host'] ?? headers.host)
    .split(',')[0]!
    .trim();
  if (headers.origin !== undefined && URL.parse(headers.origin)?.host !== host)
    return { status: 403, text: 'This form was sent from another site.' };
  return null;
}

/** The API has one shape for all its errors. Next shows a page's script only an answer in plain text. */
function refusal(url: string, code: ErrorCode, message: string, headers?: Refusal['headers']): Refusal {
  const status = errorStatuses[code];
  const inJson = (body: object): Refusal => ({
    status,
    text: JSON.stringify(body),
    headers: { ...headers, 'Content-Type': 'application/json' },
  });
  if (url.startsWith(`${apiRoot}/`)) return inJson(errorBody(code, message));
  // Our pages' own requests can meet only these two.
  if (url.startsWith('/api/') && (code === 'too-large' || code === 'unavailable'))
    return inJson({ kind: 'refused', message });
  return { status, text: message, headers };
}

export const tooLarge = ({ url = '/' }: Pick<IncomingMessage, 'url'>): Refusal =>
  refusal(url, 'too-large', bodyTooLarge);

/** No page process answered. */
export const pagesAway = ({ url = '/' }: Pick<IncomingMessage, 'url'>): Refusal =>
  refusal(url, 'unavailable', 'The site is restarting. Try again in a moment.', {
    'Retry-After': '5',
    'Cache-Control': 'no-store',
  });
