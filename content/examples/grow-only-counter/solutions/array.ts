// One array, updated in place.
import type { Counts } from './grow-only-counter';

export class Counter {
  id: number;
  entries: Counts;

  constructor(id: number, nodes: number) {
    this.id = id;
    this.entries = new Array(nodes).fill(0);
  }

  increment(amount: number): void {
    this.entries[this.id] += amount;
  }

  merge(counts: Counts): void {
    for (let node = 0; node < counts.length; node++) {
      this.entries[node] = Math.max(this.entries[node], counts[node]);
    }
  }

  counts(): Counts {
    return this.entries;
  }

  value(): number {
    return this.entries.reduce((sum, entry) => sum + entry, 0);
  }
}
