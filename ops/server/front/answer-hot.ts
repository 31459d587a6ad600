/** Runs a hot route, which takes a Request and returns a Response, on Node's own objects. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { promisify } from 'node:util';
import { gzip, gzipSync } from 'node:zlib';
import type { Body } from './admit-body.ts';
import { chooseEncoding, compressedBytesMin } from './choose-encoding.ts';
import type { Exchange } from './turn-away.ts';

export async function answerHot(
  route: (request: Request) => Promise<Response>,
  { request, body, response }: Exchange,
): Promise<void> {
  const answer = await route(requestOf(request, body, response));
  const isStream = answer.headers.get('content-type')?.startsWith('text/event-stream') ?? false;
  await (isStream ? sendStream : sendWhole)(answer, request, response);
}

/** Logs the error and answers 500 without a body, as Next does for a route that throws. */
export function answerFailure(error: unknown, response: ServerResponse): void {
  console.error(error);
  if (response.headersSent) response.destroy();
  else response.writeHead(500, { 'Content-Length': 0 }).end();
}

function requestOf({ method, url, headers }: IncomingMessage, body: Body, response: ServerResponse): Request {
  const init: RequestInit = { method, headers: headers as Record<string, string> };
  if (method === 'GET' || method === 'HEAD') init.signal = leaving(response);
  // A change is carried out even if its sender has left, so it needs no signal.
  else if (body.kind === 'read') init.body = body.bytes as Uint8Array<ArrayBuffer>;
  return new Request(`http://site${url}`, init);
}

/** Aborted if the client leaves before the answer is complete. */
function leaving(response: ServerResponse): AbortSignal {
  if (response.destroyed) return AbortSignal.abort();
  const controller = new AbortController();
  response.once('close', () => response.writableFinished || controller.abort());
  return controller.signal;
}

/** Handing this little to another thread would cost more than compressing it. */
const quickBytesMax = 16 * 1024;

async function sendWhole(answer: Response, request: IncomingMessage, response: ServerResponse): Promise<void> {
  let bytes: Uint8Array = new Uint8Array(await answer.arrayBuffer());
  const isLarge = bytes.length >= compressedBytesMin;
  const isCompressed = isLarge && chooseEncoding(request.headers['accept-encoding'], ['gzip']) === 'gzip';
  if (isCompressed) bytes = bytes.length <= quickBytesMax ? gzipSync(bytes) : await promisify(gzip)(bytes);
  response.setHeaders(answer.headers);
  if (isLarge) response.appendHeader('Vary', 'Accept-Encoding');
  if (isCompressed) response.setHeader('Content-Encoding', 'gzip');
  if (answer.status !== 204) response.setHeader('Content-Length', bytes.length);
  response.writeHead(answer.status).end(bytes);
}

/** Never compressed: the compressor would hold events back. */
async function sendStream(answer: Response, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const reader = answer.body!.getReader();
  const cancel = (): void => void reader.cancel().catch(() => {});
  if (request.method === 'HEAD' || response.destroyed) cancel();
  response.once('close', cancel).setHeaders(answer.headers).writeHead(answer.status);
  for (let next = await reader.read(); !next.done; next = await reader.read()) response.write(next.value);
  response.end();
}
