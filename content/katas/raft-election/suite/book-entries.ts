/** What the books record about a node and about one event. */
import type { Flight, StepKind } from '../../../../grader/sim/world/schedule.ts';
import type { RaftDisk, RaftMessage } from '../world/protocol.ts';

export type Role = 'Follower' | 'Candidate' | 'Leader';

/** An event's index in the trace, and its time. */
export interface Entry {
  event: number;
  at: number;
}

export interface NodeBook {
  readonly index: number;
  readonly id: number;
  /** Played by the judge instead of the submission. */
  readonly scripted: boolean;
  up: boolean;
  paused: boolean;
  /** As the node last reported them; vote -1 = null. */
  term: number;
  vote: number;
  role: Role;
  lastLogIndex: number;
  lastLogTerm: number;
  /** The votes it received as a candidate in its current term: one bit per sender index. */
  grants: number;
  /** The earliest and the latest time for the next election. The latest is Infinity for a leader. */
  electableFrom: number;
  electableBy: number;
  /** What last reset the election timer. */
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
  /** Set from a crash between two saves until the node has restarted. */
  tear: Tear | null;
}

/** Why a node cannot safely restart from a state that it saved halfway through an event. */
export type Flaw = 'older-term' | 'lost-log' | 'lost-vote' | 'stray-vote';

/** An event that a crash cut short, between two saves. */
export interface Tear extends Entry {
  flaw: Flaw;
  saved: RaftDisk;
  /** The node's term and vote before the event. */
  term: number;
  vote: number;
}

/** One event of a node, before it goes into the books. */
export interface Turn {
  event: number;
  at: number;
  kind: StepKind;
  /** The node's state before the turn. */
  node: NodeBook;
  received: Flight<RaftMessage, RaftDisk> | null;
  sent: readonly Flight<RaftMessage, RaftDisk>[];
  disk: RaftDisk | null;
  /** As the node reports them now. */
  term: number;
  vote: number;
  role: Role;
  /** This event starts an election. */
  election: boolean;
  /** This event makes the node leader of its term. */
  wins: boolean;
  /** The node crashes between two saves of this event. */
  cutShort: boolean;
  /** How the reported state violates the contract's types, or null. */
  malformed: string | null;
  /** If the state is malformed, the raw term, vote and role for the trace. */
  reported: Record<string, string | number | boolean | null> | null;
}

/** The details of a turn that only an observed execution records. */
export interface Details {
  /** When the node's timers are due after it. */
  timers: readonly number[];
  /** What the submission printed. */
  console: string;
}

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
  /** What reset the timer: "it granted its vote". */
  cause: string;
  reset: Entry;
  election: Turn;
  ms: number;
}
