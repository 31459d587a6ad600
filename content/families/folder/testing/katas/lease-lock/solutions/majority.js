// A majority's promises. The holder counts from before it asked, and keeps a margin for drift.
const LEASE = 200;
export class Node {
  constructor(environment) {
    this.env = environment;
    this.all = [environment.id, ...environment.peers];
    const saved = environment.disk.load();
    this.highest = saved ?? 0;
    this.seen = this.highest;
    this.busyUntil = saved == null ? -Infinity : environment.now() + LEASE;
    this.waiting = [];
    this.attempt = null;
  }
  acquire(request) {
    this.waiting.push(request);
    if (!this.trying) this.ask();
  }
  ask() {
    this.trying = this.waiting.length > 0;
    if (!this.trying) return;
    this.seen = (Math.floor(this.seen / 100) + 1) * 100 + this.env.id;
    this.attempt = { token: this.seen, nonce: this.env.random(), since: this.env.now(), grants: [] };
    for (const to of this.all)
      this.env.send(to, { type: 'ask', token: this.seen, nonce: this.attempt.nonce, since: this.attempt.since });
    this.env.setTimer(LEASE + Math.floor(this.env.random() * 600), () => this.ask());
  }
  receive(from, { type, token, nonce, since }) {
    this.seen = Math.max(this.seen, token);
    if (type === 'ask') {
      if (token <= this.highest || this.env.now() < this.busyUntil)
        return this.env.send(from, { type: 'no', token: this.highest });
      this.highest = token;
      this.busyUntil = this.env.now() + LEASE;
      this.env.disk.save(token);
      this.env.send(from, { type: 'grant', token, nonce });
    } else if (type === 'grant' && this.attempt?.nonce === nonce) {
      const { grants } = this.attempt;
      if (!grants.includes(from)) grants.push(from);
      const left = Math.floor(LEASE * 0.8 - (this.env.now() - this.attempt.since) * 1.1);
      if (grants.length <= this.all.length / 2 || left < 50) return;
      for (const request of this.waiting.splice(0)) this.env.reply(request, [token, left]);
    }
  }
}
