// Every change creates a new array.
export class Counter {
  #id;
  #state;

  constructor(id, nodes) {
    this.#id = id;
    this.#state = Array.from({ length: nodes }, () => 0);
  }

  increment(amount) {
    this.#state = this.#state.with(this.#id, this.#state[this.#id] + amount);
  }

  merge(counts) {
    this.#state = this.#state.map((mine, node) => Math.max(mine, counts[node]));
  }

  counts() {
    return Object.freeze(this.#state);
  }

  value() {
    return this.#state.reduce((sum, entry) => sum + entry);
  }
}
