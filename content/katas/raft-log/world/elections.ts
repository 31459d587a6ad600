/** The elections that Raft would allow. The judge holds no others, and neither can the player of a game. */
import type { Call } from '#grader/sim/world/schedule.ts';
import type { World } from '#grader/sim/world/world.ts';
import type { Message, Persistent } from '../api.d.ts';
import { isUpToDate } from './logs.ts';
import type { Memory } from './turn.ts';

/** A cluster as it is now. */
export interface Electorate {
  world: Pick<World<Message, Persistent>, 'slots' | 'isCut'>;
  /** Null while the node is down or paused. */
  memoryOf(node: number): Memory | null;
}

/** The first nodes `among` these that give the candidate a majority in a new term. Null if it cannot win. */
export function votersFor(
  cluster: Electorate,
  candidate: number,
  term: number,
  among: readonly number[],
): number[] | null {
  const { world } = cluster;
  const isFree = (node: number): boolean => (cluster.memoryOf(node)?.currentTerm ?? term) < term;
  // A leader has no election timer, so it stands again only after it has crashed or stepped down.
  if (!isFree(candidate) || cluster.memoryOf(candidate)?.state !== 'Follower') return null;
  const savedLog = (node: number) => world.slots[node]!.disk?.log ?? [];
  const voters = among
    .filter((node) => node !== candidate && isFree(node))
    .filter((node) => !world.isCut(candidate, node) && !world.isCut(node, candidate))
    .filter((node) => isUpToDate(savedLog(candidate), savedLog(node)));
  const needed = Math.floor(world.slots.length / 2);
  return voters.length < needed ? null : voters.slice(0, needed);
}

export const callOf = (node: number, method: string, ...given: Call['given']): Call => ({
  what: 'call',
  node,
  method,
  given,
});

/** No other event may come between these calls. */
export const electionCalls = (candidate: number, voters: readonly number[], term: number): Call[] =>
  voters.map((voter) => callOf(voter, 'follow', term)).concat(callOf(candidate, 'lead', term));
