/** Gives a rival a whole term of office while another node is held up. */
import type { World } from '#grader/sim/service/world.ts';
import type { ElectionTypes } from './coordination.ts';
import type { Nodes } from './nodes.ts';
import type { Schedule } from './schedule.ts';

const lookEveryMs = 25;

/** Call it when `client`'s message leaves. A rival that has not led by the end of the fault is stopped then. */
export function playTerm(
  world: World<ElectionTypes>,
  nodes: Nodes,
  { starts, latencyMs }: Schedule,
  { client, rival }: { client: number; rival: number },
): void {
  const makeWay = (): void => {
    const leader = nodes.find('leader');
    if (leader && leader !== nodes.find(client)) nodes.strike(leader, { kind: 'stop' });
  };
  const look = (): void => {
    const node = nodes.find(rival)!;
    const isHeldUp = world.history.outages.some(({ until }) => until > world.now);
    if (node.token === undefined && isHeldUp) world.at(world.now + lookEveryMs, look);
    else nodes.strike(node, { kind: 'stop' });
  };
  // A slow answer has been made by then, and so still shows the old leader.
  world.at(world.now + latencyMs[1], makeWay);
  world.at(world.now + starts[rival]!, () => {
    if (nodes.find(rival)) return;
    nodes.start(rival);
    world.at(world.now + lookEveryMs, look);
  });
}
