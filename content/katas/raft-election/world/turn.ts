/** What the world records about a node and about one event. */
import type { Glimpse } from '#grader/sim/inspector.ts';
import type { Flight, StepKind } from '#grader/sim/world/schedule.ts';
import type { RaftDisk, RaftMessage } from './protocol.ts';

export type Role = 'Follower' | 'Candidate' | 'Leader';

/** An event's index in the trace, and its time. */
export interface Entry {
  event: number;
  at: number;
}

/** What the world knows about a node. */
export interface KnownNode {
  readonly index: number;
  readonly id: number;
  /** As the node last reported them; vote -1 = null. */
  term: number;
  vote: number;
  role: Role;
  lastLogIndex: number;
  lastLogTerm: number;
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

/** One event of a node. The suite knows more about the node than the world does. */
export interface TurnOf<Node extends KnownNode = KnownNode> {
  event: number;
  at: number;
  kind: StepKind;
  /** The node's state before the turn. */
  node: Node;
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
  /** Only while the execution is inspected. */
  glimpse?: Glimpse | undefined;
}

/** The details of a turn that only an observed execution records. */
export interface Details {
  /** When the node's timers are due after it. */
  timers: readonly number[];
  /** What the submission printed. */
  console: string;
}
