/** Makes a turn of each of the world's steps. */
import type { Subject } from '#grader/kit/world/subject.ts';
import { isStart, type NodeStep } from '#grader/sim/world/schedule.ts';
import { readState } from './node-state.ts';
import type { RaftDisk, RaftMessage } from './protocol.ts';
import type { KnownNode, TurnOf } from './turn.ts';

/** The step as a turn in which the node's state did not change. `event` is its index in the trace. */
export function unchangedTurn<Node extends KnownNode>(
  step: NodeStep<RaftMessage, RaftDisk>,
  event: number,
  node: Node,
  disk: RaftDisk | null,
): TurnOf<Node> {
  const { at, kind, received, sent, glimpse } = step;
  const { term, vote, role } = node;
  return {
    event,
    at,
    kind,
    node,
    received,
    sent,
    disk,
    term,
    vote,
    role,
    election: false,
    wins: false,
    cutShort: false,
    malformed: null,
    reported: null,
    glimpse,
  };
}

/**
 * Fills in the state that the node reports, if the turn ran its code. Throws a `Crash` if one of its getters throws.
 */
export function readTurn(turn: TurnOf, instance: object | null, subject: Subject): void {
  const { kind, node, received } = turn;
  const starts = isStart(kind);
  if (kind !== 'receive' && kind !== 'timer' && !starts) return;
  readState(turn, instance as Record<string, unknown>, subject);
  const adopted = received !== null && received.message.term > node.term && received.message.term === turn.term;
  // A start that raises the term is an election only if the node says that it stood for it.
  turn.election = turn.term > node.term && !adopted && (!starts || turn.role !== 'Follower');
  turn.wins = turn.role === 'Leader' && (node.role !== 'Leader' || turn.term !== node.term);
}
