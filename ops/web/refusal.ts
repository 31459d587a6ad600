/** Requests that Next would answer with 500 and a stack in the log, although the fault is the client's. */
import type { IncomingMessage } from 'node:http';
import { isWellFormed } from '../request-headers.ts';

export interface Refusal {
  status: number;
  text: string;
  headers?: Record<string, string>;
}

/** `bodySizeLimit` in next.config.mjs. */
export const formBytesMax = 6.5 * 2 ** 20;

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
  // Routes under /api check origin and size themselves, each with its own limit and answer.
  if (method !== 'POST' || url.startsWith('/api/')) return null;
  const host = String(headers['x-forwarded-host'] ?? headers.host)
    .split(',')[0]!
    .trim();
  if (headers.origin !== undefined && URL.parse(headers.origin)?.host !== host)
    return { status: 403, text: 'This form was sent from another site.' };
  if (Number(headers['content-length']) > formBytesMax) return { status: 413, text: 'This form is too large.' };
  return null;
}
