/** What Raft's schedules add to the world's: faults that events trigger, and peers that the judge plays. */
import type { LastingKind, NodeFault } from '#grader/sim/world/faults.ts';
import type { WorldSchedule } from '#grader/sim/world/schedule.ts';
import type { RaftDisk, RaftMessage } from '../../world/protocol.ts';

/** A fault that strikes when something happens: a vote granted, an election won or started. */
export interface Trigger {
  on: 'grant' | 'win' | 'election';
  /** Strikes at the nth such event, counted from 1, and at the following ones: `times` times in all. */
  nth: number;
  times: number;
  /** Strikes the node that did it: crash and restart, pause and resume, or cut off in one direction or both. */
  then: (LastingKind & NodeFault['kind']) | 'mute' | 'deafen' | 'isolate';
  forMs: number;
}

export type LogEnd = readonly [lastLogIndex: number, lastLogTerm: number];

/** What a scripted peer sends, relative to what the node under test is doing at that moment. */
export interface Move {
  at: number;
  /** Index of the scripted peer. */
  from: number;
  /**
   * `Refusal` is a late answer to a request or heartbeat from an earlier term. It carries the node's current term,
   * whether or not the peer has since voted for the node.
   */
  type: 'RequestVote' | 'AppendEntries' | 'Refusal';
  /** Added to the node's term at that moment. */
  termOffset: number;
  /** The candidate's log relative to the node's, by length or by last term. Or its exact last index and term. */
  log: 'shorter' | 'equal' | 'longer' | 'older-term' | 'newer-term' | LogEnd;
}

/** How scripted peers answer. */
export interface PeerBehaviour {
  /** Chance that a free vote is granted. */
  grant: number;
  /** Chance that an answer carries a higher term. */
  higher: number;
  /** Chances that an answer is lost, and that it comes twice. */
  lost: number;
  twice: number;
  delayMaxMs: number;
  /** From this time on, they answer only requests for votes. */
  ignoresHeartbeatsFrom?: number;
  /** Moves that a peer makes each time it is asked for its vote. Their times count from then. */
  retorts?: readonly Move[];
  /** From this time on, they behave differently. */
  later?: { from: number; behaviour: PeerBehaviour };
}

/** A scripted peer's message exactly as it was sent, for a counterexample to replay. */
export interface ScriptedMessage {
  at: number;
  from: number;
  to: number;
  message: RaftMessage;
}

/**
 * Any message that a peer sends on cue. A negative `termOffset` goes back to the last term in which the peer could have
 * sent it. A line that no correct peer could send is left out.
 */
export type Line = Pick<Move, 'from' | 'termOffset' | 'log'> & Pick<RaftMessage, 'type' | 'granted'>;

/** Its time counts from the beginning of its round. */
export type Cue =
  | { kind: 'say'; at: number; line: Line }
  | { kind: 'pause' | 'crash'; at: number; forMs: number }
  /** The line arrives just before each of the node's timers that fires within this time. */
  | { kind: 'race'; at: number; forMs: number; line: Line };

/** What happens to the node under test between its start, or one of its elections, and its next election. */
export type Round = readonly Cue[];

type Peers =
  | { kind: 'submission' }
  /** All but node 0 are played by the judge. */
  | { kind: 'scripted'; moves: readonly Move[]; behaviour: PeerBehaviour }
  /** Likewise, but they send only what a cue tells them to. */
  | { kind: 'cued'; rounds: readonly Round[] }
  | { kind: 'replayed'; messages: readonly ScriptedMessage[] };

export interface RaftSchedule {
  world: WorldSchedule<RaftDisk>;
  triggers: readonly Trigger[];
  peers: Peers;
  /**
   * Set if a leader must emerge once faults have stopped: the indexes of the nodes that can then reach one another, and
   * the rule to check. For the bonus, the partition never heals.
   */
  liveness: { connected: readonly number[]; rule: 'leader-elected' | 'partition-majority-elects' } | null;
  /** The execution ends, with no fault found, after this many timers that sent nothing. Default: no limit. */
  idleTicksMax?: number;
  /**
   * Set if node 0's draws are the same in every verdict, and well spread. Only then does the judge compare its
   * timeouts: elsewhere, a right node's may lie close together by chance.
   */
  comparesTimeouts?: true;
}
