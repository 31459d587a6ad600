import type { Counts } from './grow-only-counter';

export class Counter {
  constructor(id: number, nodes: number) {}

  increment(amount: number): void {}

  merge(counts: Counts): void {}

  counts(): Counts {
    throw new Error('Not implemented');
  }

  value(): number {
    throw new Error('Not implemented');
  }
}
