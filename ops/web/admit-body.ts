/** Holds a request back until its body is known to be within its limit, whatever length it declares. */
import { IncomingMessage } from 'node:http';
import { countValues } from './count-values.ts';
import { limitOf } from './limit-of.ts';
import { hasBody, readUpTo } from './read-up-to.ts';

export type Admission =
  /** The site must read `request`, because a body can be read only once. */
  | { kind: 'admitted'; request: IncomingMessage }
  | { kind: 'too-large' }
  /** The client left before its body was complete. */
  | { kind: 'gone' };

export async function admitBody(request: IncomingMessage): Promise<Admission> {
  if (!hasBody(request)) return { kind: 'admitted', request };
  const limit = limitOf(request);
  if (Number(request.headers['content-length']) > limit.bytes) return { kind: 'too-large' };
  if (limit.kind === 'file') return { kind: 'admitted', request };
  const chunks: Buffer[] = [];
  const end = await readUpTo(request, limit.bytes, (chunk) => chunks.push(chunk));
  if (end !== 'complete') return { kind: end };
  const body = Buffer.concat(chunks);
  if (countValues(body) > limit.values) return { kind: 'too-large' };
  return { kind: 'admitted', request: withBody(request, body) };
}

/** A copy of `request` that has yet to be read. */
function withBody(request: IncomingMessage, body: Buffer): IncomingMessage {
  const { socket, method, url, httpVersion, httpVersionMajor, httpVersionMinor, rawHeaders } = request;
  const { 'transfer-encoding': _chunked, ...headers } = request.headers;
  const copy = Object.assign(new IncomingMessage(socket), {
    ...{ method, url, httpVersion, httpVersionMajor, httpVersionMinor, rawHeaders },
    headers: { ...headers, 'content-length': String(body.length) },
    complete: true,
  });
  copy.push(body);
  copy.push(null);
  return copy;
}
