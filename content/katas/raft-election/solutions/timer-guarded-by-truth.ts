// One timer for whatever the node does next, cleared `if (this.timer)`, as everybody writes it who knows setTimeout.
import type { Environment, LogEntry, Message, Timer } from './raft-election';

const HEARTBEAT_MS = 50;

export class Node {
  id: number;
  currentTerm = 0;
  votedFor: number | null = null;
  state: 'Follower' | 'Candidate' | 'Leader' = 'Follower';
  log: LogEntry[] = [];

  env: Environment;
  timer: Timer | null = null;
  votes = new Set<number>();

  constructor(env: Environment) {
    this.env = env;
    this.id = env.id;
    const saved = env.disk.load();
    if (saved) Object.assign(this, saved);
  }

  start() {
    this.waitForLeader();
  }

  next(milliseconds: number, callback: () => void) {
    if (this.timer) this.env.clearTimer(this.timer);
    this.timer = this.env.setTimer(milliseconds, callback);
  }

  waitForLeader() {
    this.next(150 + this.env.random() * 150, () => this.standForElection());
  }

  standForElection() {
    this.state = 'Candidate';
    this.currentTerm++;
    this.votedFor = this.id;
    this.votes = new Set([this.id]);
    this.save();
    this.waitForLeader();
    this.toAll({
      type: 'RequestVote',
      term: this.currentTerm,
      candidateId: this.id,
      lastLogIndex: this.log.length,
      lastLogTerm: this.lastLogTerm(),
    });
    this.countVotes();
  }

  countVotes() {
    if (this.votes.size <= (this.env.peers.length + 1) / 2) return;
    this.state = 'Leader';
    this.beat();
  }

  beat() {
    this.toAll({ type: 'AppendEntries', term: this.currentTerm, leaderId: this.id, entries: [] });
    this.next(HEARTBEAT_MS, () => this.beat());
  }

  receive(from: number, message: Message) {
    if (message.term > this.currentTerm) this.enterTerm(message.term);
    const current = message.term === this.currentTerm;
    switch (message.type) {
      case 'RequestVote': {
        const free = this.votedFor === null || this.votedFor === message.candidateId;
        const voteGranted = current && free && this.isBehind(message.lastLogTerm, message.lastLogIndex);
        if (voteGranted) {
          this.votedFor = message.candidateId;
          this.save();
          this.waitForLeader();
        }
        this.env.send(from, { type: 'RequestVoteReply', term: this.currentTerm, voteGranted });
        break;
      }
      case 'RequestVoteReply':
        if (current && message.voteGranted && this.state === 'Candidate') {
          this.votes.add(from);
          this.countVotes();
        }
        break;
      case 'AppendEntries':
        if (current) {
          this.state = 'Follower';
          this.waitForLeader();
        }
        this.env.send(from, { type: 'AppendEntriesReply', term: this.currentTerm, success: current });
        break;
    }
  }

  enterTerm(term: number) {
    const led = this.state === 'Leader';
    this.currentTerm = term;
    this.votedFor = null;
    this.state = 'Follower';
    this.save();
    if (led) this.waitForLeader();
  }

  /** Whether its log holds nothing that a log with this end lacks. */
  isBehind(term: number, index: number) {
    return term > this.lastLogTerm() || (term === this.lastLogTerm() && index >= this.log.length);
  }

  lastLogTerm() {
    return this.log.length ? this.log[this.log.length - 1]!.term : 0;
  }

  toAll(message: Message) {
    this.env.peers.forEach((peer) => this.env.send(peer, message));
  }

  save() {
    this.env.disk.save({ currentTerm: this.currentTerm, votedFor: this.votedFor, log: this.log });
  }
}
