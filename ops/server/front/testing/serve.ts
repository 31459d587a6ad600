/** A server on a free port for the length of one test, and a client that decodes nothing. */
import { once } from 'node:events';
import {
  type ClientRequest,
  createServer,
  type IncomingMessage,
  request,
  type RequestListener,
  type RequestOptions,
  type Server,
} from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';

export interface Served {
  server: Server;
  /** Starts a request, which the caller must end. */
  begin(path: string, options?: RequestOptions): ClientRequest;
  ask(path: string, options?: RequestOptions, body?: string): Promise<Answer>;
}

type Answer = Pick<IncomingMessage, 'headers'> & { status: number; bytes: Buffer; text: string };

export const answerTo = async (sent: ClientRequest): Promise<IncomingMessage> => (await once(sent, 'response'))[0];

export async function serve(listener: RequestListener): Promise<Served> {
  const server = createServer(listener);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const { port } = server.address() as AddressInfo;
  const begin: Served['begin'] = (path, options) =>
    request({ host: '127.0.0.1', port, path, agent: false, ...options }).on('error', () => {});
  return {
    server,
    begin,
    async ask(path, options, body) {
      const answer = await answerTo(begin(path, options).end(body));
      const bytes = await buffer(answer);
      return { status: answer.statusCode!, headers: answer.headers, bytes, text: bytes.toString() };
    },
  };
}
