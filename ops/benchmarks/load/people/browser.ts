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
import { returnedBy } from './dialect.ts';

/** A GET request. */
export interface Fetch {
  path: string;
  headers?: Record<string, string>;
}

export interface Sent extends Fetch {
  method: string;
  body?: unknown;
  /** How long the connection may be silent. */
  timeoutMs?: number;
}

export interface Browser {
  /** Resolves once the whole answer has arrived, or at once if the cache has it. */
  load(fetch: Fetch): Promise<void>;
  json(sent: Sent): Promise<unknown>;
  /** Calls a server action from the page at `path`. */
  act(path: string, actionId: string, input: unknown): Promise<unknown>;
  /** The states of an event stream, as JSON texts, until either side ends it. */
  follow(path: string, signal?: AbortSignal): AsyncIterable<string>;
  /** Of answers' bodies as they travelled, except event streams. */
  receivedBytes(): number;
  closed: AbortSignal;
  close(): void;
}

/** Event streams send four heartbeats in that time. */
const usualTimeoutMs = 60_000;
/** 409 answers a save that follows one whose answer was lost. */
const expectedStatuses = [200, 201, 202, 304, 409];
const decoders: Record<string, (bytes: Buffer) => Buffer> = {
  gzip: gunzipSync,
  br: brotliDecompressSync,
  zstd: zstdDecompressSync,
};

/** `onSend` sees every request that leaves. */
export function openBrowser(url: string, cookie: string, onSend?: (sent: Sent) => void): Browser {
  const agent = new Agent({ keepAlive: true, maxSockets: 6 });
  const usual = { cookie, origin: url, 'sec-fetch-site': 'same-origin', 'accept-encoding': 'gzip, deflate, br, zstd' };
  const closing = new AbortController();
  /** By path: null while an answer is fresh, which is the whole lesson, or else the ETag to ask about. */
  const cache = new Map<string, string | null>();
  let receivedBytes = 0;

  const send = (sent: Sent, signal?: AbortSignal) =>
    new Promise<IncomingMessage>((resolve, reject) => {
      if (closing.signal.aborted) return reject(new Error('out of time'));
      onSend?.(sent);
      const { method, path, headers, body, timeoutMs = usualTimeoutMs } = sent;
      const outgoing = request(url + path, { method, agent, signal, headers: { ...usual, ...headers } }, (response) => {
        if (expectedStatuses.includes(response.statusCode!)) return resolve(response);
        response.resume();
        reject(new Error(`status ${response.statusCode}`));
      });
      outgoing.setTimeout(timeoutMs, () => outgoing.destroy(new Error('no answer')));
      outgoing.on('error', reject).end(body === undefined ? undefined : JSON.stringify(body));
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
    async json(sent) {
      const headers = sent.body === undefined ? undefined : { 'content-type': 'application/json' };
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
    closed: closing.signal,
    close() {
      closing.abort();
      agent.destroy();
    },
  };
}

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
