/**
 * The peers that the judge plays around one of the submission's nodes. They ask for votes, claim leadership and answer
 * as correct nodes on a slow network could. They vote once per term, always repeat the same answer, ask with one log
 * per term, and lead only terms that they could have won. So the node may rely on its peers: it sees only what Raft
 * allows.
 */
import { draw } from '#grader/sim/world/draw.ts';
import type { Flight } from '#grader/sim/world/schedule.ts';
import type { RaftDisk, RaftMessage } from '../../world/protocol.ts';
import type { Entry } from '../../world/turn.ts';
import type { NodeBook } from '../books/book-entries.ts';
import type { Books } from '../books/books.ts';
import type { Line, LogEnd, PeerBehaviour, Move } from '../schedules/schedule.ts';

/** The director's place in `draw`, above those of links and nodes. */
const directorPlace = 1 << 18;
/** How far a stale line may go back. The node chooses its term, so the search needs a bound. */
const termsBackMax = 16;

/** Decides what the scripted peers may say in one execution. The node under test has index 0. */
export class Director {
  readonly #books: Books;
  readonly #seed: number;
  /** Terms in which the node under test has asked a peer for its vote: term × 16 + peer. */
  readonly #asked = new Set<number>();
  /** By peer, the first of those terms, and the first in which the node under test has sent it a heartbeat. */
  readonly #firstAsked: number[] = [];
  readonly #firstBeat: number[] = [];
  /** Each peer's answer to a request for its vote, by term × 16 + peer. */
  readonly #answers = new Map<number, boolean>();
  /** The last log index and term with which a peer stands for election, by term × 16 + peer. */
  readonly #candidacies = new Map<number, LogEnd>();
  /** The highest term that each peer has used. */
  readonly #terms: number[] = [];
  #drawn = 0;

  constructor(books: Books, seed: number) {
    this.#books = books;
    this.#seed = seed;
  }

  /** The message for a move, given the node's current state. Null if there is none. */
  resolve(move: Move): RaftMessage | null {
    const node = this.#books.nodes[0] as NodeBook;
    const term = node.term + move.termOffset;
    if (term < 1) return null;
    if (move.type === 'Refusal') return this.#lateRefusal(move.from, term);
    return this.#request(move, term);
  }

  /** The message for a line, already recorded in the books. Null if the peer cannot send it. */
  cue(line: Line, entry: Entry): RaftMessage | null {
    const latest = (this.#books.nodes[0] as NodeBook).term + line.termOffset;
    const earliest = Math.max(1, line.termOffset < 0 ? latest - termsBackMax : latest);
    for (let term = latest; term >= earliest; term--) {
      const message = line.type.endsWith('Reply') ? this.#reply(line, term, entry) : this.#request(line, term);
      if (message && this.allows(line.from, message, entry)) return message;
    }
    return null;
  }

  /** Null unless the peer has received a request to which this could be the reply. */
  #reply({ type, from, granted }: Line, term: number, entry: Entry): RaftMessage | null {
    const reply = { type, term, sender: -1, lastLogIndex: 0, lastLogTerm: 0, granted, entries: 0 };
    if (type === 'AppendEntriesReply')
      return (granted ? this.#books.leader(term)?.node === 0 : this.#beatBefore(from, term)) ? reply : null;
    if (granted) this.regrant(from, term, entry);
    return this.#askedBefore(from, term + 1) ? reply : null;
  }

  #request(move: Move | Line, term: number): RaftMessage {
    const node = this.#books.nodes[0] as NodeBook;
    const sender = (this.#books.nodes[move.from] as NodeBook).id;
    if (move.type === 'AppendEntries')
      return { type: 'AppendEntries', term, sender, lastLogIndex: 0, lastLogTerm: 0, granted: false, entries: 0 };
    const [lastLogIndex, lastLogTerm] = this.#candidacies.get(term * 16 + move.from) ?? logOf(move, node, term);
    return { type: 'RequestVote', term, sender, lastLogIndex, lastLogTerm, granted: false, entries: 0 };
  }

  /** Refuses a leader’s old heartbeat, if it sent one, or else an old request for a vote. */
  #lateRefusal(peer: number, term: number): RaftMessage | null {
    const { role } = this.#books.nodes[0] as NodeBook;
    const refusal = { term, sender: -1, lastLogIndex: 0, lastLogTerm: 0, granted: false, entries: 0 };
    if (role === 'Leader' && this.#beatBefore(peer, term)) return { type: 'AppendEntriesReply', ...refusal };
    const asked = role !== 'Follower' && this.#askedBefore(peer, term) && this.#asked.has(term * 16 + peer);
    return asked ? { type: 'RequestVoteReply', ...refusal } : null;
  }

  /** Whether a peer may send this message now. If so, records it in the books. */
  allows(from: number, message: RaftMessage, entry: Entry): boolean {
    const allowed = this.#allows(from, message, entry);
    const { type, term, lastLogIndex, lastLogTerm } = message;
    if (allowed && (type === 'RequestVote' || type === 'AppendEntries')) {
      this.#terms[from] = Math.max(this.#terms[from] ?? 0, term);
      if (type === 'RequestVote') this.#candidacies.set(term * 16 + from, [lastLogIndex, lastLogTerm]);
    }
    return allowed;
  }

  #allows(from: number, message: RaftMessage, entry: Entry): boolean {
    const { type, term } = message;
    const peer = this.#books.nodes[from] as NodeBook;
    switch (type) {
      case 'RequestVote': {
        if (this.#books.leader(term)?.node === from) return false;
        const vote = this.#books.vote(term, from);
        if (vote === undefined) this.#books.recordVote(term, from, peer.id, entry);
        return vote === undefined || vote.candidate === peer.id;
      }
      case 'AppendEntries':
        return this.#leads(peer, term, entry);
      case 'RequestVoteReply':
        return this.#mayAnswer(from, message);
      case 'AppendEntriesReply':
        return true;
    }
  }

  /**
   * A peer grants a vote only after it was asked. It may then refuse in that term only a request from an earlier term.
   */
  #mayAnswer(from: number, { term, granted }: RaftMessage): boolean {
    const key = term * 16 + from;
    const given = this.#books.vote(term, from)?.candidate === (this.#books.nodes[0] as NodeBook).id;
    if (granted) return given && this.#asked.has(key) && this.#answers.get(key) !== false;
    if (this.#askedBefore(from, term)) return true;
    if (given) return false;
    this.#answers.set(key, false);
    return true;
  }

  #askedBefore(peer: number, term: number): boolean {
    return (this.#firstAsked[peer] ?? Infinity) < term;
  }

  #beatBefore(peer: number, term: number): boolean {
    return (this.#firstBeat[peer] ?? Infinity) < term;
  }

  /** A peer's answers to a message, with their delays: none, one, or one and its duplicate. */
  answer(
    flight: Flight<RaftMessage, RaftDisk>,
    behaviour: PeerBehaviour,
    entry: Entry,
  ): { message: RaftMessage; delayMs: number }[] {
    const { message, to: peer } = flight;
    if (message.type !== 'RequestVote' && message.type !== 'AppendEntries') return [];
    if (message.type === 'AppendEntries' && entry.at >= (behaviour.ignoresHeartbeatsFrom ?? Infinity)) return [];
    const raised = this.#draw() < behaviour.higher ? 1 + Math.floor(this.#draw() * 3) : 0;
    const term = Math.max(message.term, this.#terms[peer] ?? 0) + raised;
    this.#terms[peer] = term;
    const granted =
      term === message.term && (message.type === 'AppendEntries' || this.#grants(message, peer, behaviour, entry));
    if (this.#draw() < behaviour.lost) return [];
    const reply: RaftMessage = {
      type: message.type === 'RequestVote' ? 'RequestVoteReply' : 'AppendEntriesReply',
      term,
      sender: -1,
      lastLogIndex: 0,
      lastLogTerm: 0,
      granted,
      entries: 0,
    };
    const delay = () => 1 + Math.round(this.#draw() ** 2 * behaviour.delayMaxMs);
    const answers = [{ message: reply, delayMs: delay() }];
    if (this.#draw() < behaviour.twice) answers.push({ message: reply, delayMs: delay() });
    return answers;
  }

  /** Notes a vote request or heartbeat that the node under test sent to a peer. */
  hears(flight: Flight<RaftMessage, RaftDisk>): void {
    const { message, to } = flight;
    if (message.type === 'AppendEntries') this.#firstBeat[to] ??= message.term;
    if (message.type !== 'RequestVote') return;
    this.#asked.add(message.term * 16 + to);
    this.#firstAsked[to] ??= message.term;
  }

  /** Records the vote behind a replayed or cued grant, so that the books allow the grant. */
  regrant(peer: number, term: number, entry: Entry): void {
    if (
      this.#asked.has(term * 16 + peer) &&
      (this.#books.leader(term)?.node ?? 0) === 0 &&
      this.#books.vote(term, peer) === undefined
    )
      this.#books.recordVote(term, peer, (this.#books.nodes[0] as NodeBook).id, entry);
  }

  #grants(message: RaftMessage, peer: number, behaviour: PeerBehaviour, entry: Entry): boolean {
    const vote = this.#books.vote(message.term, peer);
    const free = vote === undefined && this.#books.leader(message.term) === undefined;
    if (!free && vote?.candidate !== message.sender) return false;
    // A refusal is final: it means that the peer's log is ahead, and that does not change.
    const key = message.term * 16 + peer;
    const before = this.#answers.get(key);
    const granted = before ?? this.#draw() < behaviour.grant;
    if (before === undefined) this.#answers.set(key, granted);
    if (granted) this.#books.recordVote(message.term, peer, message.sender, entry);
    return granted;
  }

  /** A peer can lead a term if nobody else does and a majority has voted for it or might have. */
  #leads(peer: NodeBook, term: number, entry: Entry): boolean {
    const books = this.#books;
    const leader = books.leader(term);
    if (leader !== undefined) return leader.node === peer.index;
    const supporters = books.nodes.filter(({ index }) => {
      const vote = books.vote(term, index);
      return vote === undefined ? index !== 0 : vote.candidate === peer.id;
    });
    if (supporters.length < books.majority || !supporters.includes(peer)) return false;
    for (const { index } of supporters) books.recordVote(term, index, peer.id, entry);
    books.recordLeader(term, peer.index, entry, supporters.length);
    return true;
  }

  #draw(): number {
    return draw(this.#seed, directorPlace, this.#drawn++);
  }
}

/** The candidate's last index and term. The last entry's term never exceeds the candidate's. */
function logOf({ log }: Pick<Move, 'log'>, node: NodeBook, term: number): LogEnd {
  const { lastLogIndex: index, lastLogTerm: last } = node;
  if (typeof log !== 'string') return log;
  switch (log) {
    case 'shorter':
      return index > 1 ? [index - 1, last] : [0, 0];
    case 'equal':
      return [index, last];
    case 'longer':
      return [index + 1, Math.max(last, 1)];
    case 'older-term':
      return last > 1 ? [index + 3, last - 1] : [0, 0];
    case 'newer-term':
      return last + 1 <= term - 1 ? [Math.max(1, index - 1), last + 1] : [index, last];
  }
}
