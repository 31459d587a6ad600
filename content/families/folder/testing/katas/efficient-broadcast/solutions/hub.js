// A hub. Values travel in batches through the lowest node, until they are confirmed.
export class Node {
  constructor(environment) {
    this.env = environment;
    const hub = Math.min(environment.id, ...environment.peers);
    this.links = environment.id === hub ? environment.peers : [hub];
    this.seen = new Set();
    this.owed = new Map(environment.peers.map((peer) => [peer, new Set()]));
    this.flush();
  }
  broadcast(value) {
    this.learn(value, null);
  }
  learn(value, from) {
    if (this.seen.has(value)) return;
    this.seen.add(value);
    this.env.deliver(value);
    for (const to of this.links) if (to !== from) this.owed.get(to).add(value);
  }
  flush() {
    for (const [to, values] of this.owed)
      if (values.size > 0) this.env.send(to, { type: 'values', values: [...values] });
    this.env.setTimer(250, () => this.flush());
  }
  receive(from, { type, values }) {
    if (type === 'ack') return values.forEach((value) => this.owed.get(from).delete(value));
    for (const value of values) this.learn(value, from);
    this.env.send(from, { type: 'ack', values });
  }
}
