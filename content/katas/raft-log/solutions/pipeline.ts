// Sends as soon as there is something to send, and moves on without waiting for the reply. A refusal brings it back.
import type { Entry, Environment, Message } from './raft-log';

/** How far the leader has got with one peer. */
interface Progress {
  peer: number;
  sent: number;
  matched: number;
}

export class Replica {
  currentTerm: number;
  log: Entry[];
  commitIndex = 0;

  private readonly environment: Environment;
  /** Only a leader has any, so none outlives its term. */
  private progress: Progress[] | null = null;

  constructor(environment: Environment) {
    this.environment = environment;
    const saved = environment.disk.load();
    this.currentTerm = saved?.currentTerm ?? 0;
    this.log = saved?.log ?? [];
  }

  get state(): 'Follower' | 'Leader' {
    return this.progress ? 'Leader' : 'Follower';
  }

  follow(term: number): void {
    this.store(term, this.log);
    this.progress = null;
  }

  lead(term: number): void {
    this.store(term, this.log);
    this.progress = this.environment.peers.map((peer) => ({ peer, sent: this.log.length, matched: 0 }));
    this.tick();
  }

  propose(command: string): void {
    this.store(this.currentTerm, [...this.log, { term: this.currentTerm, command }]);
    this.tryToCommit(this.log.length);
    this.tick();
  }

  tick(): void {
    for (const progress of this.progress ?? []) this.sendNext(progress);
  }

  receive(from: number, message: Message): void {
    if (message.term > this.currentTerm) this.follow(message.term);
    const term = this.currentTerm;
    if (message.type === 'AppendEntries') {
      const { prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
      const success = message.term === term && this.termAt(prevLogIndex) === prevLogTerm;
      const index = success ? prevLogIndex + entries.length : prevLogIndex;
      // If the last entry is there already, so are all before it.
      const isNews = entries.length > 0 && this.termAt(index) !== entries.at(-1)?.term;
      if (success && isNews) this.store(term, [...this.log.slice(0, prevLogIndex), ...entries]);
      if (success) this.commitIndex = Math.max(this.commitIndex, Math.min(leaderCommit, index));
      return this.environment.send(from, { type: 'AppendEntriesReply', term, success, index });
    }

    const progress = this.progress?.find(({ peer }) => peer === from);
    if (!progress || message.term < term || message.index <= progress.matched) return;
    if (message.success) {
      progress.matched = message.index;
      this.tryToCommit(message.index);
    } else {
      progress.sent = Math.min(progress.sent, message.index - 1);
    }
    if (progress.sent < this.log.length) this.sendNext(progress);
  }

  private sendNext(progress: Progress): void {
    const entries = this.log.slice(progress.sent, progress.sent + 2);
    this.environment.send(progress.peer, {
      type: 'AppendEntries',
      term: this.currentTerm,
      prevLogIndex: progress.sent,
      prevLogTerm: this.termAt(progress.sent),
      entries,
      leaderCommit: this.commitIndex,
    });
    progress.sent += entries.length;
  }

  /** Commits the last entry of this term, up to `index`, that a majority has. */
  private tryToCommit(index: number): void {
    const peers = this.progress ?? [];
    for (; index > this.commitIndex && this.termAt(index) === this.currentTerm; index--) {
      const copies = 1 + peers.filter(({ matched }) => matched >= index).length;
      if (2 * copies > peers.length + 1) this.commitIndex = index;
    }
  }

  private termAt(index: number): number {
    return this.log[index - 1]?.term ?? 0;
  }

  private store(currentTerm: number, log: Entry[]): void {
    this.environment.disk.save({ currentTerm, log });
    this.currentTerm = currentTerm;
    this.log = log;
  }
}
