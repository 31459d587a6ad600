/** Runs a hot route on Node's own objects. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { promisify } from 'node:util';
import { gzip, gzipSync } from 'node:zlib';
import { type HotRequest, knownBodies } from '#contract/site/hot-route.ts';
import type { Body } from './admit-body.ts';
import { chooseEncoding, compressedBytesMin } from './choose-encoding.ts';
import type { Exchange } from './turn-away.ts';

export async function answerHot(
  route: (request: HotRequest) => Promise<Response>,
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

/** Like a Request's own, it drops a byte order mark. */
const decoder = new TextDecoder();

function requestOf(
  { method = 'GET', url, headers }: IncomingMessage,
  body: Body,
  response: ServerResponse,
): HotRequest {
  const isChange = method !== 'GET' && method !== 'HEAD';
  const text = async (): Promise<string> => (isChange && body.kind === 'read' ? decoder.decode(body.bytes) : '');
  let signal: AbortSignal | undefined;
  return {
    method,
    url: `http://site${url}`,
    headers: new Headers(headers as Record<string, string>),
    get signal() {
      // A change is carried out even if its sender has left.
      return (signal ??= isChange ? new AbortController().signal : leaving(response));
    },
    text,
    json: async () => JSON.parse(await text()) as unknown,
  };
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
  const known = knownBodies.get(answer);
  let bytes: Uint8Array = known === undefined ? await answer.bytes() : Buffer.from(known);
  const isPacked = /^image\/(?!svg)/.test(answer.headers.get('content-type') ?? '');
  const mayShrink = bytes.length >= compressedBytesMin && !isPacked;
  const isCompressed = mayShrink && chooseEncoding(request.headers['accept-encoding'], ['gzip']) === 'gzip';
  if (isCompressed) bytes = bytes.length <= quickBytesMax ? gzipSync(bytes) : await promisify(gzip)(bytes);
  response.setHeaders(answer.headers);
  if (mayShrink) response.appendHeader('Vary', 'Accept-Encoding');
  if (isCompressed) response.setHeader('Content-Encoding', 'gzip');
  if (answer.status !== 204 && answer.status !== 304) response.setHeader('Content-Length', bytes.length);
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
