// The paper's Figure 2. It sends only on ticks, two entries at a time, and backs up to the index that was refused.
import type { Entry, Environment, Message } from './raft-log';

type Request = Extract<Message, { type: 'AppendEntries' }>;
type Reply = Extract<Message, { type: 'AppendEntriesReply' }>;

export class Replica {
  currentTerm: number;
  state: 'Follower' | 'Leader' = 'Follower';
  log: Entry[];
  commitIndex = 0;

  private readonly environment: Environment;
  private readonly nextIndex = new Map<number, number>();
  private readonly matchIndex = new Map<number, number>();

  constructor(environment: Environment) {
    this.environment = environment;
    const saved = environment.disk.load();
    this.currentTerm = saved?.currentTerm ?? 0;
    this.log = saved?.log ?? [];
  }

  follow(term: number): void {
    this.currentTerm = term;
    this.state = 'Follower';
    this.save();
  }

  lead(term: number): void {
    this.follow(term);
    this.state = 'Leader';
    for (const peer of this.environment.peers) {
      this.nextIndex.set(peer, this.log.length + 1);
      this.matchIndex.set(peer, 0);
    }
  }

  propose(command: string): void {
    this.log.push({ term: this.currentTerm, command });
    this.save();
    // A lone replica never gets a reply.
    this.commit();
  }

  tick(): void {
    for (const [peer, next] of this.nextIndex) {
      this.environment.send(peer, {
        type: 'AppendEntries',
        term: this.currentTerm,
        prevLogIndex: next - 1,
        prevLogTerm: this.termAt(next - 1),
        entries: this.log.slice(next - 1, next + 1),
        leaderCommit: this.commitIndex,
      });
    }
  }

  receive(from: number, message: Message): void {
    if (message.term > this.currentTerm) this.follow(message.term);
    if (message.type === 'AppendEntriesReply') return this.hear(from, message);
    const success = this.append(message);
    const index = message.prevLogIndex + (success ? message.entries.length : 0);
    this.environment.send(from, { type: 'AppendEntriesReply', term: this.currentTerm, success, index });
  }

  private append({ term, prevLogIndex, prevLogTerm, entries, leaderCommit }: Request): boolean {
    if (term < this.currentTerm) return false;
    if (this.termAt(prevLogIndex) !== prevLogTerm) return false;
    let index = prevLogIndex;
    for (const entry of entries) {
      index += 1;
      if (this.termAt(index) === entry.term) continue;
      this.log = [...this.log.slice(0, index - 1), entry];
    }
    if (entries.length > 0) this.save();
    this.commitIndex = Math.max(this.commitIndex, Math.min(leaderCommit, index));
    return true;
  }

  private hear(peer: number, { term, success, index }: Reply): void {
    if (this.state !== 'Leader' || term < this.currentTerm) return;
    const matched = Math.max(this.matchIndex.get(peer)!, success ? index : 0);
    // A refusal may be late, or even answer a request from an earlier term.
    const refused = Math.min(this.nextIndex.get(peer)!, index);
    this.matchIndex.set(peer, matched);
    this.nextIndex.set(peer, success ? matched + 1 : Math.max(matched + 1, refused));
    if (success) this.commit();
  }

  private commit(): void {
    const stored = [this.log.length, ...this.matchIndex.values()].sort((a, b) => b - a);
    const onMajority = stored[Math.floor(stored.length / 2)]!;
    if (this.termAt(onMajority) === this.currentTerm) this.commitIndex = onMajority;
  }

  private termAt(index: number): number {
    return this.log[index - 1]?.term ?? 0;
  }

  private save(): void {
    this.environment.disk.save({ currentTerm: this.currentTerm, log: this.log });
  }
}
