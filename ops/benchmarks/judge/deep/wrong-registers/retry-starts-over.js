// Wrong: after 600 ms a request starts again from the query, so one write can take effect twice.
const newer = (a, b) => a[0] > b[0] || (a[0] === b[0] && a[1] > b[1]);

export class Node {
  constructor(env) {
    this.env = env;
    this.all = [env.id, ...env.peers];
    this.quorum = Math.floor(this.all.length / 2) + 1;
    this.copy = env.disk.load() ?? { ts: [0, 0], value: null };
    this.ops = new Map();
  }
  read(request) {
    this.begin({ request, isRead: true });
  }
  write(request, value) {
    this.begin({ request, isRead: false, value });
  }
  begin(op) {
    op.id = op.request;
    op.phase = 'query';
    op.heard = new Map();
    this.ops.set(op.id, op);
    this.resend(op);
  }
  resend(op) {
    if (this.ops.get(op.id) !== op) return;
    op.tries = (op.tries ?? 0) + 1;
    if (op.tries % 6 === 0) {
      op.phase = 'query';
      op.heard = new Map();
    }
    this.ask(op);
    this.env.setTimer(120, () => this.resend(op));
  }
  ask(op) {
    for (const to of this.all) {
      if (!op.heard.has(to)) this.env.send(to, { type: op.phase, id: op.id, copy: op.chosen });
    }
  }
  receive(from, m) {
    if (m.type === 'query') return this.env.send(from, { type: 'query-ok', id: m.id, copy: this.copy });
    if (m.type === 'store') {
      if (newer(m.copy.ts, this.copy.ts)) {
        this.copy = m.copy;
        this.env.disk.save(this.copy);
      }
      return this.env.send(from, { type: 'store-ok', id: m.id });
    }
    const op = this.ops.get(m.id);
    if (!op || m.type !== op.phase + '-ok') return;
    op.heard.set(from, m.copy);
    if (op.heard.size < this.quorum) return;
    if (op.phase === 'store') return this.finish(op);
    const copies = [...op.heard.values()];
    const best = copies.reduce((a, b) => (newer(b.ts, a.ts) ? b : a));
    op.chosen = op.isRead ? best : { ts: [best.ts[0] + 1, op.request], value: op.value };
    if (op.isRead && copies.every((c) => !newer(best.ts, c.ts))) return this.finish(op);
    op.phase = 'store';
    op.heard = new Map();
    this.ask(op);
  }
  finish(op) {
    this.ops.delete(op.id);
    this.env.reply(op.request, op.isRead ? op.chosen.value : null);
  }
}
