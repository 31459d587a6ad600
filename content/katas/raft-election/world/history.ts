/** The history that the public checks read. */
import type * as cluster from '#content/families/cluster/world/steering/history.ts';
import type { Flight } from '#grader/sim/world/schedule.ts';
import type { RaftDisk, RaftMessage } from './protocol.ts';
import type { Role } from './turn.ts';

export type Sent = Flight<RaftMessage, RaftDisk>;

export interface Memory {
  term: number;
  /** An id, or -1 for null. */
  vote: number;
  role: Role;
}

export interface NodeState {
  /** Null while the node is down. */
  memory: Memory | null;
  disk: RaftDisk | null;
  /** The nodes whose votes it really holds for its term, by index. The program may count otherwise. */
  voters: readonly number[];
}

export type NodeEvent = cluster.NodeEvent<RaftMessage, RaftDisk, NodeState>;
export type History = cluster.History<RaftMessage, RaftDisk, NodeState>;

export const isVote = ({ message }: Sent): boolean => message.type === 'RequestVoteReply' && message.granted;

/** A node's `voters` after an event that left it with `memory`. */
export function votersAfter(
  before: NodeState,
  memory: Memory | null,
  { node, id, received }: Pick<NodeEvent, 'node' | 'received'> & { id: number },
): number[] {
  const voters = new Set(memory?.term === before.memory?.term ? before.voters : []);
  if (memory?.vote === id) voters.add(node);
  if (received && isVote(received) && received.message.term === memory?.term) voters.add(received.from);
  return [...voters];
}

export const wins = ({ before: { memory: was }, after: { memory: is } }: NodeEvent): boolean =>
  is?.role === 'Leader' && (was?.role !== 'Leader' || was.term !== is.term);

/** Whether it is a timer that changed nothing, such as a poll of the clock. */
export const isIdle = ({ kind, sent, before, after, cut }: NodeEvent): boolean =>
  kind === 'timer' && sent.length === 0 && !cut && JSON.stringify(before) === JSON.stringify(after);
