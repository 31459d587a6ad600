/**
 * Divides a trace of clients and services into rounds. A round begins when a client wakes, and holds all that its
 * messages lead to. Two loops of one client thus have separate rounds, however they interleave.
 */
import type { Trace, TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';

export interface Round {
  /** The lane that began it. */
  client: number;
  /** Indices, in order. */
  events: number[];
  /** The calls that a service received. */
  served: TraceMessage[];
  /** Whether it follows another round without a sleep. It then begins where its first call is served. */
  isSleepless: boolean;
}

/** Bounds the work per event. No loop makes so many different calls. */
const servedMax = 50;

/** Every event is in one round. `isClient` tells a client's lane from a service's. */
export function roundsOf({ events }: Trace, isClient: (lane: number) => boolean): Round[] {
  const rounds: Round[] = [];
  const byMessage = new Map<number, Round>();
  const byClient = new Map<number, Round>();
  // A local event, such as a call that fails in the client's library, belongs to what the client last did.
  const leadingTo = ({ message, kind, node }: TraceEvent): Round | undefined =>
    message ? byMessage.get(message.id) : kind === 'local' ? byClient.get(node) : undefined;

  events.forEach((event, index) => {
    const call = isClient(event.node) ? undefined : event.message;
    let round = leadingTo(event);
    if (!round || (call && startsOver(round, call))) {
      round = { client: call?.from ?? event.node, events: [], served: [], isSleepless: call !== undefined };
      rounds.push(round);
    }
    round.events.push(index);
    if (call) round.served.push(call);
    if (isClient(event.node)) byClient.set(event.node, round);
    for (const { id } of event.sent ?? []) byMessage.set(id, round);
  });
  return rounds;
}

/** One round may look both before and after it writes, so only the third call of a kind reveals a loop. */
function startsOver({ served, isSleepless }: Round, call: TraceMessage): boolean {
  if (served.length >= servedMax || (isSleepless && served[0]!.type === call.type)) return true;
  return served.filter(({ type }) => type === call.type).length >= 2;
}
