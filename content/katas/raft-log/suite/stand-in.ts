/**
 * The judge's own replica, which runs on some nodes. A learner's leader sends only some of the requests that the
 * contract allows, so a cluster of their own would hide some of their follower's mistakes.
 */
import type { Entry, Environment, Message, Replica } from '../api.d.ts';
import { termAt } from '../world/logs.ts';
import { merged } from './rules/followers.ts';

export class StandIn implements Replica {
  currentTerm: number;
  state: Replica['state'] = 'Follower';
  log: Entry[];
  commitIndex = 0;
  readonly #environment: Environment;
  #peers: { id: number; previous: number; matched: number }[] = [];

  constructor(environment: Environment) {
    const saved = environment.disk.load();
    this.#environment = environment;
    this.currentTerm = saved?.currentTerm ?? 0;
    this.log = saved?.log ?? [];
  }

  follow(term: number): void {
    this.currentTerm = term;
    this.state = 'Follower';
    this.#peers = [];
    this.#store(this.log);
  }

  lead(term: number): void {
    this.follow(term);
    this.state = 'Leader';
    for (const id of this.#environment.peers) this.#peers.push({ id, previous: this.log.length, matched: 0 });
  }

  propose(command: string): void {
    this.#store(this.log.concat({ term: this.currentTerm, command }));
    this.#commit();
  }

  /** See `Action`. */
  tick(back = 0, most = 2): void {
    const { currentTerm: term, log, commitIndex: leaderCommit } = this;
    for (const { id, previous } of this.#peers) {
      const prevLogIndex = Math.max(0, Math.min(previous - back, log.length));
      const prevLogTerm = termAt(log, prevLogIndex)!;
      const entries = log.slice(prevLogIndex, prevLogIndex + most);
      this.#environment.send(id, { type: 'AppendEntries', term, prevLogIndex, prevLogTerm, entries, leaderCommit });
    }
  }

  receive(from: number, message: Message): void {
    if (message.term > this.currentTerm) this.follow(message.term);
    const term = this.currentTerm;
    if (message.type === 'AppendEntries') {
      const success = message.term === term && termAt(this.log, message.prevLogIndex) === message.prevLogTerm;
      const index = message.prevLogIndex + (success ? message.entries.length : 0);
      if (success) this.#store(merged(this.log, message));
      if (success) this.commitIndex = Math.max(this.commitIndex, Math.min(message.leaderCommit, index));
      return this.#environment.send(from, { type: 'AppendEntriesReply', term, success, index });
    }
    const peer = this.#peers.find(({ id }) => id === from);
    // A wrong follower may name any index, and must not make the judge's own code fail.
    if (!peer || message.term < term || message.index > this.log.length) return;
    if (message.success) peer.matched = Math.max(peer.matched, message.index);
    peer.previous = Math.max(peer.matched, Math.min(peer.previous, message.success ? Infinity : message.index - 1));
    this.#commit();
  }

  #commit(): void {
    const stored = this.#peers.map(({ matched }) => matched).concat(this.log.length);
    const index = stored.sort((a, b) => b - a)[stored.length >> 1]!;
    if (termAt(this.log, index) === this.currentTerm) this.commitIndex = index;
  }

  #store(log: Entry[]): void {
    this.log = log;
    this.#environment.disk.save({ currentTerm: this.currentTerm, log });
  }
}
