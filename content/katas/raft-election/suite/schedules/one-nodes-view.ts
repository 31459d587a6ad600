/**
 * Reduces a cluster's execution to one node's view: the messages it received and the faults that struck it. The judge
 * plays all other nodes.
 */
import { renumbered } from '#grader/sim/world/faults.ts';
import type { Turn } from '../books/book-entries.ts';
import type { RaftSchedule, ScriptedMessage } from './schedule.ts';

/**
 * One node breaks most rules in a single event, and then the other nodes matter only for the messages that it received.
 * The node keeps its draws, so that its timers fire at the same times. That holds only for `env.random`: a language's
 * own generator follows the order in which nodes start and draw, so a race may vanish here and keep its whole cluster.
 *
 * @param until virtual milliseconds
 */
export function oneNodesView(
  schedule: RaftSchedule,
  happened: readonly Turn[],
  node: number,
  until: number,
): RaftSchedule {
  const { world } = schedule;
  const order = [node, ...world.ids.keys().filter((index) => index !== node)];
  const messages = happened.flatMap((event): ScriptedMessage[] => {
    if (event.node.index !== node || event.received === null || event.at > until) return [];
    return [{ at: event.at, from: order.indexOf(event.received.from), to: 0, message: event.received.message }];
  });
  const faults = world.faults.flatMap((fault) => renumbered(fault, (index) => (index === node ? 0 : undefined)) ?? []);
  return {
    world: {
      ...world,
      ids: order.map((index) => world.ids[index] as number),
      disks: order.map((index) => world.disks[index] ?? null),
      drawsOf: order.map((index) => world.drawsOf?.[index] ?? index),
      faults,
      moments: messages.map(({ at }) => at),
      fates: [],
      calmAt: until,
      endAt: until,
    },
    triggers: [],
    peers: { kind: 'replayed', messages },
    liveness: null,
  };
}
