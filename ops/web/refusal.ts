/** Requests that Next would answer with 500 and a stack in the log, although the fault is the client's. */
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
export const tooLarge = ({ url }: Pick<IncomingMessage, 'url'>): Refusal =>
  url?.startsWith('/api/')
    ? {
        status: 413,
        text: JSON.stringify({ kind: 'refused', message: bodyTooLarge }),
        headers: { 'Content-Type': 'application/json' },
      }
    : { status: 413, text: bodyTooLarge };
