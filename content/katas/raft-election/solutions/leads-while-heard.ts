// A leader that has heard from no majority for an election timeout steps down, as etcd’s does with CheckQuorum.
import type { Environment, LogEntry, Message } from './raft-election';

const TIMEOUT_MS = 300;

export class Node {
  readonly id: number;
  currentTerm = 0;
  votedFor: number | null = null;
  state: 'Follower' | 'Candidate' | 'Leader' = 'Follower';
  log: LogEntry[] = [];

  /** When each peer was last heard from in this term. */
  private heardAt = new Map<number, number>();
  private readonly votes = new Set<number>();
  private cancel = () => {};

  constructor(private readonly env: Environment) {
    this.id = env.id;
    ({ currentTerm: this.currentTerm, votedFor: this.votedFor, log: this.log } = env.disk.load() ?? this);
  }

  start(): void {
    this.becomeFollower();
  }

  private becomeFollower(): void {
    this.state = 'Follower';
    this.then(150 + 150 * this.env.random(), () => this.becomeCandidate());
  }

  private becomeCandidate(): void {
    this.state = 'Candidate';
    this.enter(this.currentTerm + 1, this.id);
    this.votes.clear();
    this.then(150 + 150 * this.env.random(), () => this.becomeCandidate());
    const [lastLogTerm, lastLogIndex] = this.end();
    for (const peer of this.env.peers)
      this.env.send(peer, {
        type: 'RequestVote',
        term: this.currentTerm,
        candidateId: this.id,
        lastLogIndex,
        lastLogTerm,
      });
    if (this.isMajority(this.votes.size)) this.becomeLeader();
  }

  private becomeLeader(): void {
    this.state = 'Leader';
    this.heardAt = new Map(this.env.peers.map((peer) => [peer, this.env.now()]));
    this.lead();
  }

  private lead(): void {
    const since = this.env.now() - TIMEOUT_MS;
    const heard = [...this.heardAt.values()].filter((at) => at > since).length;
    if (!this.isMajority(heard)) return this.becomeFollower();
    for (const peer of this.env.peers)
      this.env.send(peer, { type: 'AppendEntries', term: this.currentTerm, leaderId: this.id, entries: [] });
    this.then(50, () => this.lead());
  }

  receive(from: number, message: Message): void {
    if (message.term > this.currentTerm) {
      this.enter(message.term, null);
      if (this.state === 'Leader') this.becomeFollower();
      this.state = 'Follower';
    }
    const current = message.term === this.currentTerm;
    if (current) this.heardAt.set(from, this.env.now());
    switch (message.type) {
      case 'RequestVote': {
        const voteGranted = current && this.mayVoteFor(message);
        if (voteGranted) {
          this.enter(message.term, message.candidateId);
          this.becomeFollower();
        }
        return this.env.send(from, { type: 'RequestVoteReply', term: this.currentTerm, voteGranted });
      }
      case 'AppendEntries':
        if (current) this.becomeFollower();
        return this.env.send(from, { type: 'AppendEntriesReply', term: this.currentTerm, success: current });
      case 'RequestVoteReply':
        if (!current || !message.voteGranted || this.state !== 'Candidate') return;
        if (this.isMajority(this.votes.add(from).size)) this.becomeLeader();
    }
  }

  private mayVoteFor(message: Extract<Message, { type: 'RequestVote' }>): boolean {
    const [term, index] = this.end();
    const upToDate = message.lastLogTerm > term || (message.lastLogTerm === term && message.lastLogIndex >= index);
    return upToDate && (this.votedFor ?? message.candidateId) === message.candidateId;
  }

  private enter(term: number, votedFor: number | null): void {
    this.currentTerm = term;
    this.votedFor = votedFor;
    this.env.disk.save({ currentTerm: term, votedFor, log: this.log });
  }

  /** Whether this node and that many others form a majority. */
  private isMajority(others: number): boolean {
    return (others + 1) * 2 > this.env.peers.length + 1;
  }

  private end(): [term: number, index: number] {
    return [this.log.at(-1)?.term ?? 0, this.log.length];
  }

  private then(milliseconds: number, act: () => void): void {
    this.cancel();
    const timer = this.env.setTimer(milliseconds, act);
    this.cancel = () => this.env.clearTimer(timer);
  }
}
