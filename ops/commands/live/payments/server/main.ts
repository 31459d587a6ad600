/** One server's process: it serves a solution's handler as POST /payments, over a real store. */
import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { inspect } from 'node:util';
import { host, thrown } from '#ops/commands/live/solution/inside.ts';
import { openStore } from '../stores/open-store.ts';
import { environmentFor } from './environment.ts';
import { openLink, report } from './link.ts';
import { type Setup, ticketHeader } from './messages.ts';
import { type HandlerRequest, readRequest } from './read-request.ts';

interface Module {
  handlePayment(request: HandlerRequest, environment: object): unknown;
}

interface Response {
  status: number;
  json: string;
}

const [setup] = (await once(process, 'message')) as [Setup];
const store = await openStore(setup.store);
const link = openLink();
const instantiate = host<Module>(setup.code, 'handler', report);
let requests = 0;

const failure = (status: number, error: string): Response => ({ status, json: JSON.stringify({ error }) });

function responseOf(returned: unknown): Response {
  const { status, body } = (returned ?? {}) as { status?: unknown; body?: unknown };
  if (typeof status !== 'number' || !Number.isInteger(status) || status < 200 || status > 599)
    throw new TypeError(`handlePayment must return a status from 200 to 599 and a body, not ${inspect(returned)}.`);
  return { status, json: JSON.stringify(body) ?? 'null' };
}

/** As in the judge, each request gets its own module instance. */
async function handle(request: HandlerRequest, number: number): Promise<Response> {
  try {
    return responseOf(await instantiate().handlePayment(request, environmentFor(number, link, store)));
  } catch (error) {
    const threw = thrown(error);
    report(threw);
    return failure(500, `The handler failed. ${threw.error}`);
  }
}

async function respondTo(incoming: IncomingMessage): Promise<Response> {
  const reading = await readRequest(incoming);
  if (reading.kind === 'refused') return failure(reading.status, reading.error);
  const { headers } = reading.request;
  const number = ++requests;
  await link.ask(number, { name: 'begin', key: headers['idempotency-key'], ticket: headers[ticketHeader] });
  const response = await handle(reading.request, number);
  report({ kind: 'answered', request: number, status: response.status });
  return response;
}

const server = createServer((incoming, outgoing) => {
  respondTo(incoming).then(
    ({ status, json }) =>
      outgoing
        .writeHead(status, { 'content-type': 'application/json', ...(status === 405 && { allow: 'POST' }) })
        .end(`${json}\n`),
    () => outgoing.destroy(),
  );
});
server.listen(setup.port, '127.0.0.1', () => report({ kind: 'ready', port: (server.address() as AddressInfo).port }));
