/**
 * What one person's browser sends. It shares the processors with the site, so it uses node:http, which is lighter than
 * fetch, and decompresses only the answers that it must read.
 */
import { Agent, type IncomingMessage, request } from 'node:http';
import { createInterface } from 'node:readline';
import { buffer } from 'node:stream/consumers';
import { finished } from 'node:stream/promises';
import { brotliDecompressSync, gunzipSync, zstdDecompressSync } from 'node:zlib';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { minuteMs } from '#contract/time-units.ts';
import { sessionCookie } from '#ops/server/installation/measured-site.ts';
import { balancer } from './balancer.ts';
import { returnedBy } from './dialect.ts';

/** A GET request. */
export interface Fetch {
  path: string;
  headers?: Record<string, string>;
}

export interface Sent extends Fetch {
  method: string;
  body?: unknown;
  /** Sends the body as a form's fields, not as JSON. */
  isForm?: boolean;
  /** Further statuses that are no error. */
  refusals?: readonly number[];
  /** How long the connection may be silent. */
  timeoutMs?: number;
}

export interface Browser {
  /** Resolves once the whole answer has arrived, or at once if the cache has it. */
  load(fetch: Fetch): Promise<void>;
  text(sent: Sent): Promise<string>;
  json(sent: Sent): Promise<unknown>;
  /** Calls a server action from the page at `path`. */
  act(path: string, actionId: string, input: unknown): Promise<unknown>;
  /** The states of an event stream, as JSON texts, until either side ends it. */
  follow(path: string, signal?: AbortSignal): AsyncIterable<string>;
  /** Of answers' bodies as they travelled, except event streams. */
  receivedBytes(): number;
  isSignedIn(): boolean;
  closed: AbortSignal;
  close(): void;
}

/** Event streams send four heartbeats in that time. */
const usualTimeoutMs = minuteMs;
/** 409 answers a save that follows one whose answer was lost. */
const expectedStatuses = [200, 201, 202, 304, 409];
const decoders: Record<string, (bytes: Buffer) => Buffer> = {
  gzip: gunzipSync,
  br: brotliDecompressSync,
  zstd: zstdDecompressSync,
};

/** All browsers arrive by the same requests. If they began at one site, that would hold all their streams. */
let opened = 0;

/**
 * The first of `urls` is the site's public address. `session` is its cookie's value, or null before signing in.
 * `onSend` sees every request that leaves.
 */
export function openBrowser(urls: readonly string[], session: string | null, onSend?: (sent: Sent) => void): Browser {
  const agent = new Agent({ keepAlive: true, maxSockets: 6 });
  const usual = { origin: urls[0], 'sec-fetch-site': 'same-origin', 'accept-encoding': 'gzip, deflate, br, zstd' };
  const cookies = new Map(session === null ? [] : [[sessionCookie, `${sessionCookie}=${session}`]]);
  const balance = balancer(urls, opened++);
  const closing = new AbortController();
  /** By path: null while an answer is fresh, which is the whole lesson, or else the ETag to ask about. */
  const cache = new Map<string, string | null>();
  let receivedBytes = 0;

  function send(sent: Sent, signal?: AbortSignal): Promise<IncomingMessage> {
    onSend?.(sent);
    return balance((url) => sendTo(url, sent, signal));
  }

  const sendTo = (url: string, sent: Sent, signal?: AbortSignal) =>
    new Promise<IncomingMessage>((resolve, reject) => {
      if (closing.signal.aborted) return reject(new Error('out of time'));
      const { method, path, refusals = [], timeoutMs = usualTimeoutMs } = sent;
      const headers = { ...usual, cookie: [...cookies.values()].join('; '), ...sent.headers };
      const outgoing = request(url + path, { method, agent, signal, headers }, (response) => {
        for (const line of response.headers['set-cookie'] ?? []) cookies.set(line.split('=')[0]!, line.split(';')[0]!);
        if ([...expectedStatuses, ...refusals].includes(response.statusCode!)) return resolve(response);
        response.resume();
        reject(new Error(`status ${response.statusCode}`));
      });
      outgoing.setTimeout(timeoutMs, () => outgoing.destroy(new Error('no answer')));
      outgoing.on('error', reject).end(bodyOf(sent));
    });

  async function read(sent: Sent): Promise<string> {
    const response = await send(sent);
    const bytes = await buffer(response);
    receivedBytes += bytes.length;
    return (decoders[response.headers['content-encoding'] ?? '']?.(bytes) ?? bytes).toString();
  }

  return {
    async load({ path, headers }) {
      const kept = cache.get(path);
      if (kept === null) return;
      const asked = kept === undefined ? headers : { ...headers, 'if-none-match': kept };
      const response = await send({ method: 'GET', path, headers: asked });
      await finished(response.on('data', (piece: Buffer) => (receivedBytes += discard(piece))));
      const { 'cache-control': control = '', etag } = response.headers;
      if (control.includes('no-store')) return;
      if (/\bmax-age=[1-9]/.test(control) && !control.includes('no-cache')) cache.set(path, null);
      else if (etag !== undefined) cache.set(path, etag);
    },
    text: read,
    async json(sent) {
      const type = sent.isForm ? 'application/x-www-form-urlencoded' : 'application/json';
      const headers = sent.body === undefined ? undefined : { 'content-type': type };
      return JSON.parse(await read({ ...sent, headers })) as unknown;
    },
    async act(path, actionId, input) {
      const headers = { 'next-action': actionId, accept: 'text/x-component', 'content-type': 'text/plain' };
      return returnedBy(await read({ method: 'POST', path, headers, body: [input] }));
    },
    async *follow(path, signal) {
      const response = await send({ method: 'GET', path, headers: { accept: 'text/event-stream' } }, signal);
      try {
        for await (const line of createInterface({ input: response }))
          if (line.startsWith('data: ')) yield line.slice('data: '.length);
      } finally {
        // As EventSource.close does. An answer that has ended leaves its connection open for the next request.
        response.on('error', () => {}).destroy();
      }
    },
    receivedBytes: () => receivedBytes,
    isSignedIn: () => cookies.has(sessionCookie),
    closed: closing.signal,
    close() {
      closing.abort();
      agent.destroy();
    },
  };
}

const bodyOf = ({ body, isForm }: Sent): string | undefined =>
  isForm ? new URLSearchParams(body as Record<string, string>).toString() : JSON.stringify(body);

setFlagsFromString('--expose-gc');
const collect = runInNewContext('gc') as NodeJS.GCFunction;
setFlagsFromString('--no-expose-gc');

const youngBytesMax = 6 * 2 ** 20;
let youngBytes = 0;

/**
 * Frees downloads while they are young, and returns the piece's length. V8 collects the whole heap after every 64 MB of
 * buffers, which costs a tenth of a core while a class arrives: time that real browsers would not take from the site.
 */
function discard({ length }: Buffer): number {
  youngBytes = (youngBytes + length) % youngBytesMax;
  if (youngBytes < length) collect({ type: 'minor' });
  return length;
}
