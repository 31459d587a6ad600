import type { Counts } from './grow-only-counter';

export class Counter {
  constructor(id: number, nodes: number) {}

  // Add to this node’s own entry.
  increment(amount: number): void {}

  // These counts may be out of date, or a duplicate.
  merge(counts: Counts): void {}

  counts(): Counts {
    throw new Error('Not implemented');
  }

  value(): number {
    throw new Error('Not implemented');
  }
}
