/**
 * The judge's own books of votes, leaders, terms and timers. They follow the messages that nodes send and receive, not
 * what nodes claim. Rules compare a turn with the books before the books record it.
 */
import type { Flight } from '#grader/sim/world/schedule.ts';
import type { Timer } from '#grader/sim/world/slot.ts';
import type { RaftDisk, RaftMessage } from '../../world/protocol.ts';
import type { Entry } from '../../world/turn.ts';
import { asksAsCandidate } from '../../world/votes-cast.ts';
import { type Leadership, type NodeBook, size, type Turn, type Vote } from './book-entries.ts';
import { forgetRounds, recordTimers, resetTimer } from './election-timers.ts';
import { nodeBook, recordFault } from './node-book.ts';

/** The books of one execution. Nodes are given by index unless a method says id. */
export class Books {
  readonly nodes: NodeBook[];
  readonly majority: number;
  /** Every turn so far, in order. A rule looks back only if it is broken, or nearly so. */
  readonly happened: readonly Turn[];
  /** The timers that each node has set since it last started. They explain a breach, and never decide one. */
  readonly slots: readonly { timers: readonly Timer[] }[];
  /** Each voter's first vote in each term, by `voteKey`. */
  readonly #votes = new Map<number, Vote>();
  readonly #twice = new Map<number, readonly [Vote, Vote]>();
  /** The first leader of each term. */
  readonly #leaders = new Map<number, Leadership>();

  constructor(
    ids: readonly number[],
    disks: readonly (RaftDisk | null)[],
    scripted: readonly boolean[],
    happened: readonly Turn[],
    slots: Books['slots'],
  ) {
    this.slots = slots;
    this.happened = happened;
    this.majority = Math.floor(ids.length / 2) + 1;
    this.nodes = ids.map((_, index) => nodeBook(ids, index, disks[index] ?? null, scripted[index] === true));
    for (const node of this.nodes) {
      if (node.vote !== -1) this.#votes.set(voteKey(node.term, node.index), { candidate: node.vote, event: 0, at: 0 });
    }
  }

  /** A node's first vote in a term. Its own candidacy counts. */
  vote(term: number, voter: number): Vote | undefined {
    return this.#votes.get(voteKey(term, voter));
  }

  leader(term: number): Leadership | undefined {
    return this.#leaders.get(term);
  }

  /** Records a vote. `voter` is an index, and `candidate` is an id. */
  recordVote(term: number, voter: number, candidate: number, { event, at }: Entry): void {
    const key = voteKey(term, voter);
    const first = this.#votes.get(key);
    if (first === undefined) this.#votes.set(key, { candidate, event, at });
    else if (first.candidate !== candidate && !this.#twice.has(key))
      this.#twice.set(key, [first, { candidate, event, at }]);
  }

  /** Both votes of a node that voted twice in a term, which explain two leaders. */
  twice(term: number, voter: number): readonly [Vote, Vote] | undefined {
    return this.#twice.get(voteKey(term, voter));
  }

  /** How many votes for its term a node holds once this turn's reply is counted, its own included. */
  votesHeld(turn: Turn): number {
    const { node, term, election } = turn;
    const own = election || this.vote(term, node.index)?.candidate === node.id;
    return (term === node.term ? size(this.grantsWith(turn)) : 0) + Number(own);
  }

  /** `votes` is how many the leader holds. */
  recordLeader(term: number, node: number, { event, at }: Entry, votes: number): void {
    if (!this.#leaders.has(term)) this.#leaders.set(term, { node, event, at, votes });
  }

  /** Records a turn, after the rules have seen it. */
  record(turn: Turn): void {
    const { node } = turn;
    switch (turn.kind) {
      case 'start':
      case 'restart':
        node.up = true;
        node.paused = false;
        node.grants = 0;
        node.tear = null;
        forgetRounds(node);
        resetTimer(turn, turn.kind === 'start' ? 'started up' : 'restarted');
        break;
      case 'receive':
      case 'local':
      case 'timer':
        recordTimers(turn);
        break;
      default:
        return recordFault(turn, turn.kind);
    }
    if (turn.wins) {
      node.beats.fill(-Infinity);
      this.recordLeader(turn.term, node.index, turn, this.votesHeld(turn));
    }
    this.#recordMessages(turn);
    node.term = turn.term;
    node.vote = turn.vote;
    node.role = turn.role;
  }

  /** The grants a node holds once this turn's reply is counted. */
  grantsWith(turn: Turn): number {
    const { node, received } = turn;
    if (turn.election) return 0;
    if (received === null || node.role !== 'Candidate') return node.grants;
    const { type, granted, term } = received.message;
    const counts = type === 'RequestVoteReply' && granted && term === node.term;
    return counts ? node.grants | (1 << received.from) : node.grants;
  }

  #recordMessages(turn: Turn): void {
    const { node, sent, received, at } = turn;
    node.grants = this.grantsWith(turn);
    if (received !== null && received.message.type === 'AppendEntries' && received.message.term === turn.term)
      node.heardTerm = turn.term;
    for (let index = 0; index < sent.length; index++) {
      const { to, message } = sent[index] as Flight<RaftMessage, RaftDisk>;
      switch (message.type) {
        case 'RequestVote':
          if (asksAsCandidate(turn, message)) this.recordVote(message.term, node.index, node.id, turn);
          break;
        case 'RequestVoteReply':
          if (message.granted) this.recordVote(message.term, node.index, (this.nodes[to] as NodeBook).id, turn);
          break;
        case 'AppendEntries':
          this.recordLeader(message.term, node.index, turn, 0);
          node.beats[to] = at;
          break;
        case 'AppendEntriesReply':
          break;
      }
    }
    if (turn.election) this.recordVote(turn.term, node.index, node.id, turn);
  }
}

const voteKey = (term: number, voter: number): number => term * 16 + voter;
