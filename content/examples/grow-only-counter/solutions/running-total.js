// Keeps the sum up to date instead of computing it on demand.
export class Counter {
  total = 0;

  constructor(id, nodes) {
    this.id = id;
    this.seen = Array(nodes).fill(0);
  }

  increment(amount) {
    this.seen[this.id] += amount;
    this.total += amount;
  }

  merge(counts) {
    for (const [node, count] of counts.entries()) {
      const gain = count - this.seen[node];
      if (gain <= 0) continue;
      this.seen[node] = count;
      this.total += gain;
    }
  }

  counts() {
    return this.seen.slice();
  }

  value() {
    return this.total;
  }
}
