import type { Entry, Environment, Message } from './raft-log';

export class Replica {
  currentTerm: number;
  state: 'Follower' | 'Leader' = 'Follower';
  log: Entry[];
  commitIndex = 0;

  private readonly environment: Environment;

  /** Runs at the first start and after every crash. */
  constructor(environment: Environment) {
    this.environment = environment;
    const saved = environment.disk.load();
    this.currentTerm = saved?.currentTerm ?? 0;
    this.log = saved?.log ?? [];
  }

  /** You voted for another replica in this term. */
  follow(term: number): void {}

  /** You won this term. */
  lead(term: number): void {}

  /** A client asks you, the leader, to add a command. */
  propose(command: string): void {}

  /** Send each of this.environment.peers an AppendEntries. */
  tick(): void {}

  /** Answer a request with this.environment.send(from, …). */
  receive(from: number, message: Message): void {
    switch (message.type) {
      case 'AppendEntries':
        // term, prevLogIndex, prevLogTerm, entries, leaderCommit
        break;
      case 'AppendEntriesReply':
        // term, success, index
        break;
    }
  }

  /** Writes term and log to disk. You decide when. */
  save(): void {
    const { currentTerm, log } = this;
    this.environment.disk.save({ currentTerm, log });
  }

  /** The term of an entry, counted from 1. It is 0 if there is none. */
  termAt(index: number): number {
    return this.log[index - 1]?.term ?? 0;
  }
}
