/** Decides from a schedule what happens to each message. */
import type { Conditions, Fate } from '#grader/sim/service/network.ts';
import type { World } from '#grader/sim/service/world.ts';
import type { Aim } from './aim.ts';
import type { Coordination, ElectionTypes } from './coordination.ts';
import { Edges } from './edges.ts';
import { limits } from './limits.ts';
import type { Nodes } from './nodes.ts';
import { playTerm } from './rival.ts';
import type { Edge, Fault, Schedule, Trouble } from './schedule.ts';

interface Stage {
  world: World<ElectionTypes>;
  on: Coordination<ElectionTypes>;
  nodes: Nodes;
  aim: Aim;
  inflict(fault: Fault): void;
}

/** Any ticker that can keep a hold of 2 s is due within a pause of this length. */
const tickMsMax = 1_000;

/**
 * How long before the answer a node resumes. If the grace after the pause would outlast the proof, it passes first: a
 * ticker of 10 or 20 ms has then just ticked again.
 */
const awakeMs = ({ offsetMs }: Edge): number => (-offsetMs < limits.graceMs ? limits.graceMs + 1 : 1);

export function fatesOf(schedule: Schedule, { world, on, nodes, aim, inflict }: Stage): Conditions['fateOf'] {
  const { troubles, ttlMs } = schedule;
  const edges = troubles.some(({ edge }) => edge) ? new Edges(world, on, ttlMs) : undefined;
  const usualMsOf = schedule.overtaking && overtaking(schedule, world);

  const pauseUntil = (who: number, until: number): void => {
    const at = Math.max(world.now, until - tickMsMax);
    if (at < until) world.at(at, () => inflict({ kind: 'pause', at, who, ms: until - at }));
  };

  const strike = (trouble: Trouble, client: number, name: string): Fate => {
    const { kind, ms, edge, fault: effect, faultAfterMs, victim = client, rival } = trouble;
    if (rival !== undefined) playTerm(world, nodes, schedule, { client, rival });
    const landing = edge && edges!.land(client, name, edge);
    if (landing && edge.afterPause) pauseUntil(client, landing.arrivesAt - awakeMs(edge));
    const fate = landing ?? { kind, ms };
    if (!effect) return fate;
    const fault = effect.kind === 'compaction' ? { ...effect, at: 0 } : { ...effect, at: 0, who: victim };
    if (faultAfterMs === undefined) return { ...fate, meanwhile: () => inflict(fault) };
    world.at(world.now + faultAfterMs, () => inflict(fault));
    return fate;
  };

  return (client, name, routine) => {
    const trouble = aim.troubleFor(client, name, routine);
    const fate = trouble ? strike(trouble, client, name) : edges?.pass(client, name);
    return usualMsOf ? { kind: 'usual', ms: 0, ...fate, usualMs: usualMsOf(client, name) } : fate;
  };
}

/** Within the usual latency, makes a call the faster the more of its node's calls are in flight. */
function overtaking({ overtaking: what, latencyMs: [least, most] }: Schedule, world: World<ElectionTypes>) {
  /** By client: when each of its calls is answered. */
  const answersAt = new Map<number, number[]>();
  return (client: number, name: string): readonly [number, number] => {
    // A watch's event comes after a fast answer, and before a slow one.
    if (name === 'notice') return [least, what === 'calls' ? most : least];
    const inFlight = (answersAt.get(client) ?? []).filter((at) => at > world.now);
    const ms = Math.max(least, Math.floor(most / 3 ** inFlight.length));
    answersAt.set(client, [...inFlight, world.now + ms + least]);
    return what === 'calls' ? [ms, least] : [least, ms];
  };
}
