/** One event, with the context that its words need. */
import { before, type Scene } from '#content/words/scene.ts';
import type { TraceEvent } from '#contract/verdict/trace.ts';
import { purposeOf, type Purpose } from './messages.ts';
import { nodeStateOf, type NodeState } from './node-state.ts';
import type { Votes } from './votes.ts';

export interface ElectionScene extends Scene {
  votes: readonly Votes[];
  /** The event in which each term was won first. */
  firstLeader: ReadonlyMap<number, number>;
}

export interface Moment {
  scene: ElectionScene;
  index: number;
  event: TraceEvent;
  /** Null for a lane's first event. */
  was: NodeState | null;
  is: NodeState;
}

export function momentAt(scene: ElectionScene, index: number): Moment {
  const event = scene.trace.events[index]!;
  const earlier = before(scene, index);
  return { scene, index, event, was: earlier ? nodeStateOf(earlier) : null, is: nodeStateOf(event) };
}

export const selfOf = ({ scene, event }: Moment): number => scene.names.id(event.node);

/** "leader of term 1". */
export const standsAs = ({ role, term }: NodeState): string => `${role || 'no state'} of term ${term ?? '–'}`;

/** The same for tight spaces: "leader, term 1". */
export const standsInShort = ({ role, term }: NodeState): string => `${role || 'no state'}, term ${term ?? '–'}`;

export const won = ({ was, is }: Moment): boolean => is.role === 'leader' && was?.role !== 'leader';

/** "2 of 3 votes". */
export const tallyOf = ({ scene, index }: Moment): string =>
  `${scene.votes[index]!.held.length} of ${scene.trace.nodes} votes`;

/** The ids of the nodes to which the event sent a message with this purpose. */
export const sentTo = ({ scene, event }: Moment, purpose: Purpose): number[] =>
  (event.sent ?? []).filter((one) => purposeOf(one) === purpose).map(({ to }) => scene.names.id(to));

/** The ids of the other nodes to which the event sent no message with this purpose. */
export function leftOut(moment: Moment, purpose: Purpose): number[] {
  const asked = new Set(sentTo(moment, purpose));
  const { scene } = moment;
  const all = Array.from({ length: scene.trace.nodes }, (_, lane) => scene.names.id(lane));
  return all.filter((id) => id !== selfOf(moment) && !asked.has(id));
}

/** The node's latest earlier event that satisfies `found`; null if there is none. */
export function earlierWhere({ scene, index }: Moment, found: (moment: Moment) => boolean): Moment | null {
  for (let one = scene.previous[index]!; one >= 0; one = scene.previous[one]!) {
    const moment = momentAt(scene, one);
    if (found(moment)) return moment;
  }
  return null;
}
