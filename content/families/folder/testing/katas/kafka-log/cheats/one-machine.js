// Lazy. Everything lives on the lowest node, so nothing is distributed.
export class Node {
  constructor(env) {
    this.env = env;
    this.boss = Math.min(env.id, ...env.peers);
    this.s = env.disk.load() ?? { logs: {}, done: {} };
    this.open = new Set();
  }
  append(request, key, value) {
    this.open.add(request);
    this.ask({ request, key, value });
  }
  poll(request, key, offset) {
    this.open.add(request);
    this.ask({ request, key, offset });
  }
  ask(m) {
    if (this.open.has(m.request)) {
      this.env.send(this.boss, m);
      this.env.setTimer(100, () => this.ask(m));
    }
  }
  receive(from, { request, key, value, offset, result }) {
    if (key === undefined) return void (this.open.delete(request) && this.env.reply(request, result));
    const log = (this.s.logs[key] ??= []);
    if (value !== undefined) this.s.done[request] ??= log.push(value) - 1;
    this.env.disk.save(this.s);
    this.env.send(from, { request, result: value === undefined ? log.slice(offset) : this.s.done[request] });
  }
}
