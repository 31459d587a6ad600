// Wrong. The lowest node merges all proposals.
export class Node {
  constructor(env) {
    this.env = env;
    this.leader = Math.min(env.id, ...env.peers);
    this.known = {};
    this.open = new Set();
  }
  propose(request, slot, values) {
    this.open.add(request);
    const ask = () => {
      if (this.open.has(request)) {
        this.env.send(this.leader, { ask: true, request, slot, values });
        this.env.setTimer(100, ask);
      }
    };
    ask();
  }
  receive(from, m) {
    if (m.ask) {
      this.known[m.slot] = [...new Set([...(this.known[m.slot] ?? []), ...m.values])];
      this.env.send(from, { request: m.request, values: this.known[m.slot] });
    } else if (this.open.delete(m.request)) this.env.reply(m.request, m.values);
  }
}
