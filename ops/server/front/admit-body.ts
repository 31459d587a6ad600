/** Holds a request back until its body is known to be within its limit, because a declared length may be false. */
import type { IncomingMessage } from 'node:http';
import { type BodyLimit, bodyLimits, usualLimit } from '#contract/access/body-limits.ts';
import { routeOf } from '../route-of.ts';
import { hasBody, readUpTo } from './read-up-to.ts';

/** A file stays `unread` in the request, until its route has checked who sent it. */
export type Body = { kind: 'none' } | { kind: 'read'; bytes: Buffer } | { kind: 'unread' };

export type Admission =
  | Body
  | { kind: 'too-large' }
  /** The client left before its body was complete. */
  | { kind: 'gone' };

export async function admitBody(request: IncomingMessage): Promise<Admission> {
  if (!hasBody(request)) return { kind: 'none' };
  const limit = limitOf(request);
  if (Number(request.headers['content-length']) > limit.bytes) return { kind: 'too-large' };
  if (limit.kind === 'file') return { kind: 'unread' };
  const chunks: Buffer[] = [];
  const end = await readUpTo(request, limit.bytes, (chunk) => chunks.push(chunk));
  if (end !== 'complete') return { kind: end };
  const bytes = chunks.length === 1 ? chunks[0]! : Buffer.concat(chunks);
  return countValues(bytes) > limit.values ? { kind: 'too-large' } : { kind: 'read', bytes };
}

/** Finds a request's row in the table of body limits. */
function limitOf({ method, url = '/', headers }: Pick<IncomingMessage, 'method' | 'url' | 'headers'>): BodyLimit {
  // Next resolves dots and backslashes in a path, and might then reach another address than the row's.
  if (URL.parse(url, 'http://site')?.pathname !== url.split('?')[0]) return usualLimit;
  const { name } = routeOf(url);
  const limit = bodyLimits[`${method} ${name}`] ?? (method === 'POST' ? bodyLimits[name] : undefined) ?? usualLimit;
  // Only a parser could count a form's values, so a form must be too small to hold many.
  const isForm = /multipart|urlencoded/i.test(headers['content-type'] ?? '');
  return isForm && limit.kind === 'parsed' ? usualLimit : limit;
}

const [quote, backslash, comma, bracket, brace] = Buffer.from('"\\,[{');

/**
 * Counts the array items and object members in UTF-8 JSON without parsing it: the commas and opening brackets outside
 * strings. An empty array or object counts as one. No byte of a longer character can be mistaken for these.
 */
function countValues(json: Uint8Array): number {
  let values = 0;
  let inString = false;
  for (let at = 0; at < json.length; at += 1) {
    const byte = json[at];
    if (byte === quote) inString = !inString;
    else if (inString) at += byte === backslash ? 1 : 0;
    else if (byte === comma || byte === bracket || byte === brace) values += 1;
  }
  return values;
}
