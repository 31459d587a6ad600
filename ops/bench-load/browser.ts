/**
 * What one learner's browser sends. It uses node:http, which is lighter than fetch, because it shares the processors
 * with the site.
 */
import { Agent, type IncomingMessage, request } from 'node:http';
import { createInterface } from 'node:readline';
import { buffer } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import { returnedBy } from './actions.ts';

export interface Browser {
  /** Resolves once the whole answer has arrived. */
  load(path: string): Promise<void>;
  /** Fetches a page's data without its HTML, as `router.refresh` does. */
  refresh(path: string): Promise<void>;
  put(path: string, body: unknown): Promise<unknown>;
  /** Calls a server action from the page at `path`. */
  act(path: string, name: string, input: unknown): Promise<unknown>;
  /** The states of an event stream, until either side ends it. */
  follow(path: string): AsyncIterable<unknown>;
  close(): void;
}

/** How long a connection may be silent. Event streams send four heartbeats in that time. */
const patienceMs = 60_000;

export function openBrowser(url: string, cookie: string, actionIds: ReadonlyMap<string, string>): Browser {
  const agent = new Agent({ keepAlive: true, maxSockets: 6 });
  const usual = { cookie, origin: url, 'sec-fetch-site': 'same-origin', 'accept-encoding': 'gzip' };
  let closed = false;

  const send = (method: string, path: string, headers: Record<string, string> = {}, body?: unknown) =>
    new Promise<IncomingMessage>((resolve, reject) => {
      if (closed) return reject(new Error('out of time'));
      const sent = request(url + path, { method, agent, headers: { ...usual, ...headers } }, (response) => {
        if (response.statusCode === 200) return resolve(response);
        response.resume();
        reject(new Error(`status ${response.statusCode}`));
      });
      sent.setTimeout(patienceMs, () => sent.destroy(new Error('no answer')));
      sent.on('error', reject).end(body === undefined ? undefined : JSON.stringify(body));
    });

  return {
    load: async (path) => void (await buffer(await send('GET', path))),
    refresh: async (path) => void (await buffer(await send('GET', `${path}?_rsc`, { rsc: '1' }))),
    put: async (path, body) =>
      JSON.parse(await textOf(await send('PUT', path, { 'content-type': 'application/json' }, body))) as unknown,
    async act(path, name, input) {
      const headers = {
        'next-action': actionIds.get(name) ?? name,
        accept: 'text/x-component',
        'content-type': 'text/plain',
      };
      return returnedBy(await textOf(await send('POST', path, headers, [input])));
    },
    async *follow(path) {
      for await (const line of createInterface({ input: await send('GET', path) }))
        if (line.startsWith('data: ')) yield JSON.parse(line.slice('data: '.length));
    },
    close() {
      closed = true;
      agent.destroy();
    },
  };
}

async function textOf(response: IncomingMessage): Promise<string> {
  const bytes = await buffer(response);
  return (response.headers['content-encoding'] === 'gzip' ? gunzipSync(bytes) : bytes).toString();
}
