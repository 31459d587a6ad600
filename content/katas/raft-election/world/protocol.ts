/**
 * Raft's four messages and its persistent state, and how the judge copies them from the submission into its own
 * records.
 */
import { count, isCount, length, truth } from '#content/families/cluster/world/fields.ts';
import type { NodeClass } from '#content/families/cluster/world/instances.ts';
import { described } from '#grader/sim/described.ts';
import { Misuse } from '#grader/sim/misuse.ts';
import type { Protocol } from '#grader/sim/world/schedule.ts';

export type MessageType = 'RequestVote' | 'RequestVoteReply' | 'AppendEntries' | 'AppendEntriesReply';

/** One shape for all four, so that the hot loop stays monomorphic; fields that a type does not have are 0 or false. */
export interface RaftMessage {
  type: MessageType;
  term: number;
  /** candidateId or leaderId; -1 in replies. */
  sender: number;
  lastLogIndex: number;
  lastLogTerm: number;
  /** voteGranted or success. */
  granted: boolean;
  /** Entries carried by an AppendEntries: always 0 in this kata. */
  entries: number;
}

export interface RaftDisk {
  term: number;
  /** -1 = null. */
  vote: number;
  /** Terms of the log's entries. */
  log: readonly number[];
}

export const nodeClass = { name: 'Node', methods: ['start', 'receive'] } as const satisfies NodeClass;

export const raft: Protocol<RaftMessage, RaftDisk> = {
  readMessage(raw) {
    if (typeof raw !== 'object' || raw === null)
      throw new Misuse(`send was called with ${described(raw)}, not a message.`);
    const read = raw as Record<string, unknown>;
    const type = read['type'];
    switch (type) {
      case 'RequestVote': {
        const term = count(read['term'], 'RequestVote.term');
        const sender = count(read['candidateId'], 'RequestVote.candidateId');
        const lastLogIndex = count(read['lastLogIndex'], 'RequestVote.lastLogIndex');
        return {
          type,
          term,
          sender,
          lastLogIndex,
          lastLogTerm: count(read['lastLogTerm'], 'RequestVote.lastLogTerm'),
          granted: false,
          entries: 0,
        };
      }
      case 'RequestVoteReply':
        return {
          type,
          term: count(read['term'], 'RequestVoteReply.term'),
          sender: -1,
          lastLogIndex: 0,
          lastLogTerm: 0,
          granted: truth(read['voteGranted'], 'RequestVoteReply.voteGranted'),
          entries: 0,
        };
      case 'AppendEntries': {
        const term = count(read['term'], 'AppendEntries.term');
        const sender = count(read['leaderId'], 'AppendEntries.leaderId');
        return {
          type,
          term,
          sender,
          lastLogIndex: 0,
          lastLogTerm: 0,
          granted: false,
          entries: length(read['entries'], 'AppendEntries.entries'),
        };
      }
      case 'AppendEntriesReply':
        return {
          type,
          term: count(read['term'], 'AppendEntriesReply.term'),
          sender: -1,
          lastLogIndex: 0,
          lastLogTerm: 0,
          granted: truth(read['success'], 'AppendEntriesReply.success'),
          entries: 0,
        };
      default:
        throw new Misuse(
          `send was called with a message whose type is ${described(type)}, not RequestVote, AppendEntries or the reply to one.`,
        );
    }
  },
  copyMessage: (message) => toProgram(message) as unknown as RaftMessage,
  readDisk(raw) {
    if (typeof raw !== 'object' || raw === null)
      throw new Misuse(`disk.save was called with ${described(raw)}, not { currentTerm, votedFor, log }.`);
    const read = raw as Record<string, unknown>;
    const term = count(read['currentTerm'], 'currentTerm on disk');
    return {
      term,
      vote: readVote(read['votedFor'], 'votedFor on disk'),
      log: readLog(read['log'], 'log on disk'),
    };
  },
  copyDisk: (disk) =>
    ({
      currentTerm: disk.term,
      votedFor: disk.vote === -1 ? null : disk.vote,
      log: disk.log.map((term) => ({ term })),
    }) as unknown as RaftDisk,
};

/** Whether any of the messages grants a vote. */
export function grantsVote(sent: readonly { message: RaftMessage }[]): boolean {
  for (const { message } of sent) if (message.type === 'RequestVoteReply' && message.granted) return true;
  return false;
}

/**
 * A message in the contract's shape. Each delivery gets a fresh copy, so a node's changes to it affect no other node.
 */
function toProgram(message: RaftMessage): object {
  switch (message.type) {
    case 'RequestVote':
      return {
        type: 'RequestVote',
        term: message.term,
        candidateId: message.sender,
        lastLogIndex: message.lastLogIndex,
        lastLogTerm: message.lastLogTerm,
      };
    case 'RequestVoteReply':
      return { type: 'RequestVoteReply', term: message.term, voteGranted: message.granted };
    case 'AppendEntries':
      return { type: 'AppendEntries', term: message.term, leaderId: message.sender, entries: [] };
    case 'AppendEntriesReply':
      return { type: 'AppendEntriesReply', term: message.term, success: message.granted };
  }
}

/** The terms of a log's entries, read once. */
export function readLog(raw: unknown, what: string): number[] {
  const size = length(raw, what);
  if (size > 10_000) throw new Misuse(`The ${what} has ${size} entries; nothing in this kata appends any.`);
  const terms: number[] = [];
  for (let index = 0; index < size; index++) {
    const entry = (raw as unknown[])[index];
    terms.push(
      typeof entry === 'object' && entry !== null
        ? count((entry as Record<string, unknown>)['term'], `term of an entry in the ${what}`)
        : count(entry, `entry in the ${what}`),
    );
  }
  return terms;
}

/** Returns the id that a node voted for, or -1 for null. Throws `Misuse` for any other value. */
export function readVote(raw: unknown, what: string): number {
  if (raw === null) return -1;
  if (!isCount(raw)) throw new Misuse(`${what} is ${described(raw)}, not null or a node id.`);
  return raw;
}

export function readRole(raw: unknown): 'Follower' | 'Candidate' | 'Leader' {
  if (raw === 'Follower' || raw === 'Candidate' || raw === 'Leader') return raw;
  throw new Misuse(`state is ${described(raw)}, not "Follower", "Candidate" or "Leader".`);
}
