/** Holds a request back until its body is known to be within its limit, whatever length it declares. */
import type { IncomingMessage } from 'node:http';
import { countValues } from './count-values.ts';
import { limitOf } from './limit-of.ts';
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
