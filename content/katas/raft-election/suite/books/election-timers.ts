/**
 * The books' account of each node's election timer: the earliest and the latest time for its next election, in virtual
 * milliseconds.
 */
import { grantsVote } from '../../world/protocol.ts';
import type { NodeBook, Turn } from './book-entries.ts';

export const electionMinMs = 150;
/** 300, and 20 more for nodes that look at the clock every 10 or 20 ms. */
export const electionMaxMs = 320;
/** Heartbeats to one peer come at most this far apart. */
export const beatMaxMs = 60;
/** A node gets at least this long to catch up after a pause. */
export const catchUpMs = 20;

const electionCause = 'stood for election';
export const heartbeatCause = 'heard from the leader';
export const stepDownCause = 'stepped down';

/** Records how a message or timer affected a node's election timer. `turn.node` must still hold the earlier state. */
export function recordTimers(turn: Turn): void {
  const { node, at } = turn;
  if (turn.election) {
    const ms = at - node.reset.at;
    node.waits?.push({ cause: node.resetCause, reset: node.reset, election: turn, ms });
    if (node.resetCause === electionCause) node.rounds.push(ms);
    else forgetRounds(node);
    resetTimer(turn, electionCause);
    if (turn.role === 'Leader') node.electableBy = Infinity;
    return;
  }
  if (turn.role === 'Leader') {
    node.electableBy = Infinity;
    return;
  }
  if (node.role === 'Candidate' && turn.role === 'Follower') {
    // A candidate that steps down may keep its timer or restart it, so only the latest time moves.
    node.electableBy = at + electionMaxMs;
    node.reset = turn;
    node.resetCause = stepDownCause;
    forgetRounds(node);
    return;
  }
  const cause = causeOfReset(turn);
  if (cause === null) return;
  resetTimer(turn, cause);
  forgetRounds(node);
}

/** Clears a node's rounds. The list is nearly always empty, and setting `length` takes V8's slow path even then. */
export function forgetRounds({ rounds }: NodeBook): void {
  if (rounds.length > 0) rounds.length = 0;
}

function causeOfReset(turn: Turn): string | null {
  const { node, received } = turn;
  if (received !== null && received.message.type === 'AppendEntries' && received.message.term === turn.term)
    return heartbeatCause;
  if (grantsVote(turn.sent)) return 'granted its vote';
  return node.role === 'Leader' ? stepDownCause : null;
}

/** Restarts the node's election window at this turn. Messages quote `cause`: "granted its vote". */
export function resetTimer(turn: Turn, cause: string): void {
  const { node, at } = turn;
  node.electableFrom = at + electionMinMs;
  node.electableBy = at + electionMaxMs;
  node.reset = node.firmReset = turn;
  node.resetCause = node.firmCause = cause;
}
