// Acknowledged adds. A node repeats each of its adds until every peer has saved it, and then falls silent.
export class Node {
  constructor(environment) {
    this.environment = environment;
    // By request, so that a second copy changes nothing.
    this.adds = environment.disk.load() ?? {};
    this.acknowledged = new Set();
    for (const [request, { origin }] of Object.entries(this.adds)) {
      if (origin === environment.id) this.spread(request);
    }
  }

  add(request, amount) {
    this.keep(request, { origin: this.environment.id, amount });
    this.environment.reply(request, null);
    this.spread(request);
  }

  read(request) {
    const total = Object.values(this.adds).reduce((sum, { amount }) => sum + amount, 0);
    this.environment.reply(request, total);
  }

  receive(from, { type, request, add }) {
    if (type === 'saved') {
      this.acknowledged.add(`${from} ${request}`);
      return;
    }
    this.keep(request, add);
    this.environment.send(from, { type: 'saved', request });
  }

  keep(request, add) {
    this.adds[request] = add;
    this.environment.disk.save(this.adds);
  }

  spread(request) {
    const waiting = this.environment.peers.filter((peer) => !this.acknowledged.has(`${peer} ${request}`));
    for (const peer of waiting) this.environment.send(peer, { type: 'add', request, add: this.adds[request] });
    if (waiting.length > 0) this.environment.setTimer(100, () => this.spread(request));
  }
}
