/** Plays the script over HTTP. Whenever every handler waits, the clock skips to the end of the shortest wait. */
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { text } from 'node:stream/consumers';
import type { SkippingClock } from './clock.ts';
import type { PaymentAnswer, Played } from './findings.ts';
import type { Fleet } from './fleet.ts';
import { afterLostWrites, type Payment, script, type ScriptStep } from './script.ts';
import type { Visit } from './server-process.ts';
import { ticketHeader } from './server/messages.ts';
import type { RealStore } from './stores/real-store.ts';

/** The prompts' limit for one request. */
const timeoutMs = 600_000;

interface Testbed {
  fleet: Fleet;
  store: RealStore;
  clock: SkippingClock;
  tell: (line: string) => void;
}

/** Yields each step once it is over, and ends early if a request gets no answer. */
export async function* drill(testbed: Testbed): AsyncGenerator<Played> {
  await testbed.fleet.idle();
  testbed.tell('Sending payments …');
  for (const step of testbed.store.contract.failover ? [...script, afterLostWrites] : script) {
    await rest(testbed, step.afterMs ?? 10_000);
    if (step.emptiesStore) await testbed.store.empty();
    const requests = await play(testbed, step);
    yield { step, requests };
    if (requests.some(({ answer }) => answer.kind === 'unanswered')) return;
  }
}

async function skipTo({ fleet, clock }: Testbed, skippedMs: number): Promise<void> {
  await clock.skipTo(skippedMs);
  await fleet.idle();
}

/** A handler may work on after its answer, but we do not follow it for a whole day. */
async function rest(testbed: Testbed, milliseconds: number): Promise<void> {
  const { clock } = testbed;
  const fromMs = clock.skippedMs;
  while (clock.nextMs() < fromMs + Math.min(milliseconds, timeoutMs)) await skipTo(testbed, clock.nextMs());
  await skipTo(testbed, fromMs + milliseconds);
}

async function play(testbed: Testbed, step: ScriptStep): Promise<Played['requests']> {
  const { fleet, clock, tell } = testbed;
  const sent = step.to.map((node) => {
    const { port, visits } = fleet.servers[node];
    const ticket = randomUUID();
    const response = post(port!, ticket, step);
    // Nobody awaits the response of a server that is killed.
    response.catch(() => {});
    return { node, response, visit: () => visits.values().find((visit) => visit.ticket === ticket) };
  });
  await fleet.idle(() => sent.every(({ visit }) => visit()));

  const deadlineMs = clock.skippedMs + timeoutMs;
  const isDoomed = ({ creates }: Visit) => step.charge === 'killed' && creates.length > 0;
  const goesOn = (visit: Visit) => !visit.status && !isDoomed(visit) && clock.nextMs() <= deadlineMs + visit.slowedMs;
  while (sent.some(({ visit }) => goesOn(visit()!))) await skipTo(testbed, clock.nextMs());

  const requests = sent.map(async ({ node, response, visit }): Promise<Played['requests'][number]> => {
    const { status, creates } = visit()!;
    if (status) return { node, creates, answer: await response };
    if (!isDoomed(visit()!)) return { node, creates, answer: { kind: 'unanswered' } };
    tell(`Killing ${node} in mid-charge, and starting it again …`);
    await fleet.restart(node);
    return { node, creates, answer: { kind: 'killed' } };
  });
  return Promise.all(requests);
}

/** An agent of its own keeps the request away from any proxy that the user has set. */
async function post(port: number, ticket: string, { key, body }: Payment): Promise<PaymentAnswer> {
  const headers = {
    'content-type': 'application/json',
    [ticketHeader]: ticket,
    ...(key && { 'idempotency-key': key }),
  };
  const outgoing = request({ host: '127.0.0.1', port, method: 'POST', path: '/payments', headers, agent: false });
  const [incoming] = (await once(outgoing.end(JSON.stringify(body)), 'response')) as [IncomingMessage];
  // HTTP drops the body of a 204.
  return { kind: 'answered', status: incoming.statusCode!, body: JSON.parse((await text(incoming)) || 'null') };
}
