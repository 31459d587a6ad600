// Gossip. Each node counts its own adds, and keeps telling the others every count that it knows.
import type { Environment } from './counter';

type Counts = Record<string, number>;

export class Node {
  environment: Environment;
  counts: Counts;

  constructor(environment: Environment) {
    this.environment = environment;
    this.counts = environment.disk.load() ?? {};
    this.gossip();
  }

  add(request: number, amount: number): void {
    const { id } = this.environment;
    this.counts[id] = (this.counts[id] ?? 0) + amount;
    this.environment.disk.save(this.counts);
    this.environment.reply(request, null);
  }

  read(request: number): void {
    const total = Object.values(this.counts).reduce((sum, count) => sum + count, 0);
    this.environment.reply(request, total);
  }

  receive(from: number, message: { counts: Counts }): void {
    for (const [id, count] of Object.entries(message.counts)) {
      this.counts[id] = Math.max(this.counts[id] ?? 0, count);
    }
  }

  gossip(): void {
    for (const peer of this.environment.peers) {
      this.environment.send(peer, { type: 'counts', counts: this.counts });
    }
    this.environment.setTimer(200, () => this.gossip());
  }
}
