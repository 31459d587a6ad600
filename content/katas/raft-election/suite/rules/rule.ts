/** The types and phrases that Raft's rules share. */
import { Citation, finding, type Finding } from '#grader/check/finding.ts';
import type { Flight } from '#grader/sim/world/schedule.ts';
import type { LogEnd } from '../../world/node-state.ts';
import type { MessageType, RaftDisk, RaftMessage } from '../../world/protocol.ts';
import type { Entry, Flaw } from '../../world/turn.ts';
import type { NodeBook, Turn } from '../books/book-entries.ts';
import type { Books } from '../books/books.ts';

/**
 * A property of a turn that makes a rule worth checking. Most turns have few of them, and checking only the matching
 * rules saves a third of the judge's work.
 */
export type Occasion =
  /** A message of this type was received. */
  | 'request-vote-received'
  | 'vote-reply-received'
  | 'append-entries-received'
  | 'append-reply-received'
  /** The received message's term is higher than the node's, or lower. */
  | 'higher-term'
  | 'older-term'
  /** At least one message of this type was sent. */
  | 'request-vote-sent'
  | 'vote-reply-sent'
  | 'append-entries-sent'
  | 'append-reply-sent'
  /** The node starts or restarts; starts an election; wins one. */
  | 'start'
  | 'election'
  | 'win'
  /** The node's reported state has changed, or is malformed. */
  | 'term-changed'
  | 'vote-changed'
  | 'role-changed'
  | 'malformed'
  /** The node was leader before this turn; or its election timer has run out. */
  | 'leading'
  | 'overdue';

/** A rule that every event of every node must keep. Polling a cluster from outside would miss most one-line bugs. */
export interface Rule {
  /** Kebab case. */
  id: string;
  /** What must hold. */
  title: string;
  /** What happened if it broke, in whichever way. */
  headline: string;
  /** Why it matters, for the learner who broke it. */
  explanation: string;
  /** Breaking it is damage that a user would see. */
  harm?: true;
  /** The paper's section, or the sentence of the contract. */
  source: string;
  /** The rule can only be broken by a turn that has one of these. */
  on: readonly Occasion[];
  /**
   * Whether this turn put the rule to the test. Asked after the execution, when `turn.node` shows how the node ended:
   * `before`, the node's previous turn, shows how it stood. A node's first turn is its own `before`.
   */
  reached(turn: Turn, before: Turn): boolean;
  /** How this turn breaks the rule, or null. The books are as they were before the turn. */
  check(turn: Turn, books: Books): Finding | null;
  /**
   * For rules with a deadline: what a running node has failed to do by the schedule's end, even if it has fallen
   * silent. Null if nothing.
   */
  due?(node: NodeBook, end: End): Finding | null;
}

/** The end of a schedule, in virtual milliseconds, and all that happened until then. */
export interface End {
  at: number;
  books: Books;
}

/**
 * "at 168 ms", citing the event. `by` is what the node did in it to break the rule: the message it sent, the state it
 * saved, or the turn itself if its handler left things wrong. Omit it if the event only shows that something was not
 * done in time.
 */
export const when = ({ event, at }: Entry, by?: Flight<RaftMessage, RaftDisk> | RaftDisk | Turn): Citation =>
  new Citation(event, `at ${milliseconds(at)}`, by);

/** Gives one way of breaking a rule a headline of its own. */
export const headed = (headline: string, found: Finding): Finding => ({ ...found, headline });

/** Marks a breach that a learner need not mend before the stage of logs. */
export const aboutLogs = (found: Finding): Finding => ({ ...found, stage: 'logs' });

/** What started an election: the first RequestVote, or the turn if there is no peer to ask. */
export const electing = (turn: Turn): Flight<RaftMessage, RaftDisk> | Turn =>
  turn.sent.find((flight) => flight.message.type === 'RequestVote') ?? turn;

/** "168 ms", "41.7 ms". */
export const milliseconds = (value: number): string => `${Math.round(value * 10) / 10} ms`;

/** "node 2", by id. */
export const name = (node: NodeBook): string => `node ${node.id}`;
/** "Node 2", to begin a sentence. */
export const Name = (node: NodeBook): string => `Node ${node.id}`;

/** "a RequestVote", "an AppendEntries". */
export const article = (type: string): string => `${type.startsWith('A') ? 'an' : 'a'} ${type}`;

/** The type of the reply to each request. */
export const replyTo = { RequestVote: 'RequestVoteReply', AppendEntries: 'AppendEntriesReply' } as const;

/** The occasions for sending a message of any type. */
export const anySent = ['request-vote-sent', 'vote-reply-sent', 'append-entries-sent', 'append-reply-sent'] as const;

/**
 * Whether any turn of an execution put the rule to the test. Turns with a malformed state do not count: only
 * `stateWellFormed` sees them.
 */
export function isReached(rule: Rule, happened: readonly Turn[]): boolean {
  const last = new Map<NodeBook, Turn>();
  return happened.some((turn) => {
    const before = last.get(turn.node) ?? turn;
    last.set(turn.node, turn);
    return turn.malformed === null && rule.reached(turn, before);
  });
}

/** Whether the turn received a message of one of these types. */
export const receives = ({ received }: Turn, ...types: MessageType[]): boolean =>
  received !== null && types.includes(received.message.type);

/** Whether the turn sent a message of one of these types. */
export const sends = ({ sent }: Turn, ...types: MessageType[]): boolean =>
  sent.some(({ message }) => types.includes(message.type));

/** Whether a candidate's log is at least as up to date as the voter's. */
export function upToDate(voter: LogEnd, request: LogEnd): boolean {
  return (
    request.lastLogTerm > voter.lastLogTerm ||
    (request.lastLogTerm === voter.lastLogTerm && request.lastLogIndex >= voter.lastLogIndex)
  );
}

/** Null unless the turn restarts a node from a state with this flaw. */
export function halfSaved(turn: Turn, flaw: Flaw): Finding | null {
  const { node } = turn;
  const { tear } = node;
  if (turn.kind !== 'restart' || tear?.flaw !== flaw) return null;
  const { saved } = tear;
  const whom = (id: number) => (id === node.id ? 'itself' : `node ${id}`);
  const state = `term ${saved.term} with ${saved.vote === -1 ? 'no vote' : `a vote for ${whom(saved.vote)}`}`;
  const harm: Record<Flaw, string> = {
    'older-term': `though it had been in term ${tear.term}`,
    'lost-log': 'without its log',
    'lost-vote': `though it had voted for ${whom(tear.vote)} in that term`,
    'stray-vote': 'though it never cast that vote in that term',
  };
  return headed(
    'A crash left half a change on disk',
    finding`${Name(node)} saved ${state} ${when(tear)}, and crashed before its next save. It restarted from that state ${when(turn, saved)}, ${harm[flaw]}. Save the whole change in one call.`,
  );
}
