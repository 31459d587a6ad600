import type { Environment, LogEntry, Message } from './raft-election';

export class Node {
  readonly id: number;
  currentTerm: number;
  votedFor: number | null;
  state: 'Follower' | 'Candidate' | 'Leader' = 'Follower';
  log: LogEntry[];

  private readonly environment: Environment;

  /** Runs at the first start and after every crash. */
  constructor(environment: Environment) {
    this.environment = environment;
    this.id = environment.id;
    const saved = environment.disk.load();
    this.currentTerm = saved?.currentTerm ?? 0;
    this.votedFor = saved?.votedFor ?? null;
    this.log = saved?.log ?? [];
  }

  /** From here on, a node that hears from no leader starts an election. */
  start(): void {}

  /** Answer a request with this.environment.send(from, …). */
  receive(from: number, message: Message): void {
    switch (message.type) {
      case 'RequestVote': // term, candidateId, lastLogIndex, lastLogTerm
        break;
      case 'RequestVoteReply': // term, voteGranted
        break;
      case 'AppendEntries': // term, leaderId, entries (always empty)
        break;
      case 'AppendEntriesReply': // term, success
        break;
    }
  }

  /** Writes term, vote and log to disk. You decide when. */
  save(): void {
    const { currentTerm, votedFor, log } = this;
    this.environment.disk.save({ currentTerm, votedFor, log });
  }

  /** Where this node's log ends, as a RequestVote states it. */
  logEnd(): { lastLogIndex: number; lastLogTerm: number } {
    return {
      lastLogIndex: this.log.length,
      lastLogTerm: this.log.at(-1)?.term ?? 0,
    };
  }
}
