/** What the books record about a node and about one event. */
import type { Entry, KnownNode, TurnOf } from '../../world/turn.ts';

export interface NodeBook extends KnownNode {
  /** Played by the judge instead of the submission. */
  readonly scripted: boolean;
  up: boolean;
  paused: boolean;
  /** The votes it received as a candidate in its current term: one bit per sender index. */
  grants: number;
  /** The earliest and the latest time for the next election. The latest is Infinity for a leader. */
  electableFrom: number;
  electableBy: number;
  /** The last event that should have reset the election timer. */
  reset: Entry;
  resetCause: string;
  /** The last reset that the node had to make. It differs after a candidate steps down, which may keep its timer. */
  firmReset: Entry;
  firmCause: string;
  /** When this node last sent AppendEntries to each peer, by index, in its present leadership. */
  beats: number[];
  pausedAt: number;
  resumedAt: number;
  /** The term of the last AppendEntries that it accepted as current. */
  heardTerm: number;
  /** The delays between consecutive elections with no other timer reset between them. */
  rounds: number[];
  /** Its wait before each election, in all its lives. Null unless the schedule compares timeouts. */
  waits: Wait[] | null;
  crash: Entry | null;
}

/** One event of a node, before it goes into the books. */
export type Turn = TurnOf<NodeBook>;

export interface Vote extends Entry {
  candidate: number;
}

export interface Leadership extends Entry {
  node: number;
  /** How many votes it held when it won. */
  votes: number;
}

/** Counts the voters in a bit set. */
export function size(set: number): number {
  let rest = set;
  let count = 0;
  for (; rest !== 0; rest &= rest - 1) count++;
  return count;
}

/** The time from a reset of a node's election timer to the election that followed. */
export interface Wait {
  /** What reset the timer: "granted its vote". */
  cause: string;
  reset: Entry;
  election: Turn;
  ms: number;
}
