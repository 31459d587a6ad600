/** Passes a request on to a page process, and streams its answer back. */
import { type IncomingHttpHeaders, type IncomingMessage, request as send, type ServerResponse } from 'node:http';
import { connect } from 'node:net';
import { type Duplex, pipeline } from 'node:stream';
import { setTimeout as pause } from 'node:timers/promises';
import { choose, end, type PageProcess, type PageProcesses } from '../pages/page-processes.ts';
import { headerBytesMax } from '../pages/page-socket.ts';
import { routeOf } from '../route-of.ts';
import type { Body } from './admit-body.ts';
import { sendCompressed } from './compress-answer.ts';
import { pagesAway } from './refusal.ts';
import { type Exchange, refuse } from './turn-away.ts';

type Pages = Pick<PageProcesses, 'running'>;

/** `unsent`: the process never saw the request. `lost`: it died before it answered, and may have acted on it. */
type Outcome = 'answered' | 'unsent' | 'lost';

const retryMs = 100;

/**
 * While no process listens, the request waits up to `timeoutMs`, which is several restarts' worth. If its process
 * dies, a request that changes nothing gets one more try.
 */
export async function passOn(pages: Pages, { request, body, response }: Exchange, timeoutMs = 20_000): Promise<void> {
  const address = `${request.method} ${routeOf(request.url!).name}`;
  const deadline = performance.now() + timeoutMs;
  let triesLeft = request.method === 'GET' || request.method === 'HEAD' ? 2 : 1;
  while (!response.destroyed || body.kind === 'read') {
    const target = choose(pages.running(), address);
    const outcome = target === undefined ? 'unsent' : await sendTo(target, { request, body, response });
    if (outcome === 'answered' || response.destroyed) return;
    if (outcome === 'lost') triesLeft -= 1;
    if (triesLeft === 0 || (outcome === 'unsent' && performance.now() >= deadline))
      return void (await refuse(request, response, pagesAway(request)));
    await pause(retryMs);
  }
}

/** Resolves when the answer begins. */
function sendTo(target: PageProcess, { request, body, response }: Exchange): Promise<Outcome> {
  const { socketPath, agent } = target;
  const headers = { ...endToEnd(request.headers), ...lengthOf(request, body) };
  const sent = send({
    socketPath,
    agent,
    method: request.method,
    path: request.url,
    headers,
    maxHeaderSize: headerBytesMax,
  });
  let hasAnswered = false;
  const abandon = (): void => {
    if (response.writableFinished && sent.writableEnded) return;
    // A form may still wait in the page's line, and is carried out even if its sender has left.
    if (body.kind === 'read' && !hasAnswered) return;
    // The client has left, or its upload was answered early.
    request.unpipe(sent).resume();
    sent.destroy();
  };
  target.busy += 1;
  sent.once('close', () => (target.busy -= 1));
  response.once('close', abandon);
  if (body.kind === 'read') sent.end(body.bytes);
  else if (body.kind === 'none') sent.end();
  // A file can be read only once, so it waits for the connection.
  else
    sent.once('socket', (socket) => {
      if (sent.reusedSocket) request.pipe(sent);
      else socket.once('connect', () => request.pipe(sent));
    });

  return new Promise((resolve) => {
    sent.once('response', (answer) => {
      hasAnswered = true;
      resolve('answered');
      if (response.destroyed) sent.destroy();
      else relay(answer, response);
    });
    sent.on('error', ({ code, syscall }: NodeJS.ErrnoException) => {
      if (!response.headersSent) response.off('close', abandon);
      // Something has cleaned the temporary folder.
      if (code === 'ENOENT') end(target, 'SIGTERM');
      resolve(syscall === 'connect' ? 'unsent' : 'lost');
    });
  });
}

function relay(answer: IncomingMessage, response: ServerResponse): void {
  // The front's own headers stand. After a form's redirect, Next repeats those of the page that it fetched.
  for (const [name, value] of Object.entries(endToEnd(answer.headers)))
    if (!response.hasHeader(name)) response.setHeader(name, value!);
  sendCompressed(answer, response);
}

/** Headers about one connection (RFC 9110, section 7.6.1), and Expect, which the front has answered. */
const hopByHop = new Set(
  'connection expect keep-alive proxy-connection te trailer transfer-encoding upgrade'.split(' '),
);

const endToEnd = (headers: IncomingHttpHeaders): IncomingHttpHeaders =>
  Object.fromEntries(Object.entries(headers).filter(([name]) => !hopByHop.has(name)));

function lengthOf({ headers }: IncomingMessage, body: Body): IncomingHttpHeaders {
  if (body.kind === 'read') return { 'content-length': String(body.bytes.length) };
  return body.kind === 'unread' && headers['content-length'] === undefined ? { 'transfer-encoding': 'chunked' } : {};
}

/** Connects a WebSocket to the first page process, for hot reloading. */
export function passOnUpgrade(pages: Pages, request: IncomingMessage, socket: Duplex, head: Buffer): void {
  const [target] = pages.running();
  if (target === undefined) return void socket.destroy();
  const lines = Object.entries(request.headers).map(([name, value]) => `${name}: ${String(value)}`);
  const inner = connect(target.socketPath);
  inner.write([`${request.method} ${request.url} HTTP/1.1`, ...lines, '', ''].join('\r\n'), 'latin1');
  inner.write(head);
  pipeline(socket, inner, socket, () => {});
}
