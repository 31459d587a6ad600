/**
 * Computes a vector clock for every event from the happened-before relation. A submission's own clocks may be wrong.
 */
import { messagesSent } from '#content/words/passages.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { causality } from '../story/happened-before.ts';

export interface Stamped {
  /** The lane's index, or `trace.nodes` for a network event. */
  host: number;
  /** One entry per host, with the network last. */
  clock: readonly number[];
}

export function vectorClocks(trace: Trace): Stamped[] {
  const network = trace.nodes;
  const direct = causality(trace);
  const sends = new Map<number, number>();
  const stamped: Stamped[] = [];
  let lastOfNetwork: number | undefined;
  trace.events.forEach((event, index) => {
    // The network learns of a message from its sender, and no node ever learns of anything from the network.
    const ofNetwork = [lastOfNetwork, event.message && sends.get(event.message.id)];
    const causes = direct[index] ?? ofNetwork.filter((cause) => cause !== undefined);
    const host = direct[index] ? event.node : network;
    const clock = new Array<number>(network + 1).fill(0);
    for (const cause of causes) stamped[cause]!.clock.forEach((time, i) => (clock[i] = Math.max(clock[i]!, time)));
    clock[host]!++;
    stamped.push({ host, clock });
    if (host === network) lastOfNetwork = index;
    for (const { id } of messagesSent(event)) if (!sends.has(id)) sends.set(id, index);
  });
  return stamped;
}
