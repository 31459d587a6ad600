// Stores only the nodes that have added something.
export class Counter {
  known = new Map();

  constructor(id, nodes) {
    this.id = id;
    this.nodes = nodes;
  }

  entry(node) {
    return this.known.get(node) ?? 0;
  }

  increment(amount) {
    this.known.set(this.id, this.entry(this.id) + amount);
  }

  merge(counts) {
    counts.forEach((count, node) => {
      if (count > this.entry(node)) this.known.set(node, count);
    });
  }

  counts() {
    return Array.from({ length: this.nodes }, (_, node) => this.entry(node));
  }

  value() {
    let sum = 0;
    for (const count of this.known.values()) sum += count;
    return sum;
  }
}
