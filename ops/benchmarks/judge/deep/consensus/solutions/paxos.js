// Paxos. A proposer tells everybody the decision, and a node that knows it answers at once.
const compare = (a, b) => a[0] - b[0] || a[1] - b[1];

export class Node {
  constructor(env) {
    this.env = env;
    this.all = [env.id, ...env.peers];
    this.quorum = Math.floor(this.all.length / 2) + 1;
    this.disk = env.disk.load() ?? { round: 0, promised: [0, 0], accepted: null };
    this.seen = 0;
    this.waiting = [];
    this.decided = null;
    this.phase = 'idle';
  }
  save() {
    this.env.disk.save(this.disk);
  }
  toAll(message) {
    for (const to of this.all) this.env.send(to, message);
  }

  propose(request, value) {
    if (this.decided !== null) return this.env.reply(request, this.decided);
    this.waiting.push(request);
    if (this.phase !== 'idle') return;
    this.own = value;
    this.prepare();
  }
  prepare() {
    this.disk.round = Math.max(this.disk.round, this.seen, this.disk.promised[0]) + 1;
    this.save(); // the round
    this.ballot = [this.disk.round, this.env.id];
    this.phase = 'prepare';
    this.promises = new Map();
    this.toAll({ type: 'prepare', ballot: this.ballot });
    this.timer = this.env.setTimer(100 + 200 * this.env.random(), () => this.prepare());
  }
  receive(from, m) {
    if (m.type === 'prepare') this.onPrepare(from, m);
    if (m.type === 'promise') this.onPromise(from, m);
    if (m.type === 'accept') this.onAccept(from, m);
    if (m.type === 'accepted') this.onAccepted(from, m);
    if (m.type === 'refused') this.seen = Math.max(this.seen, m.promised[0]);
    if (m.type === 'decided') this.learn(m.value);
  }
  refuse(to) {
    this.env.send(to, { type: 'refused', promised: this.disk.promised });
  }
  onPrepare(from, { ballot }) {
    if (compare(ballot, this.disk.promised) < 0) return this.refuse(from); // an old prepare
    this.disk.promised = ballot; // the promise
    this.save(); // before promising
    this.env.send(from, { type: 'promise', ballot, accepted: this.disk.accepted });
  }
  onPromise(from, { ballot, accepted }) {
    if (this.phase !== 'prepare' || compare(ballot, this.ballot) !== 0) return;
    this.promises.set(from, accepted);
    if (this.promises.size < this.quorum) return;
    const earlier = [...this.promises.values()].filter(Boolean);
    earlier.sort((a, b) => compare(b.ballot, a.ballot));
    this.value = earlier[0]?.value ?? this.own;
    this.phase = 'accept';
    this.accepts = new Set();
    this.toAll({ type: 'accept', ballot: this.ballot, value: this.value });
  }
  onAccept(from, { ballot, value }) {
    if (compare(ballot, this.disk.promised) < 0) return this.refuse(from); // an old accept
    this.disk.promised = ballot; // accepting is promising
    this.disk.accepted = { ballot, value };
    this.save(); // before accepting
    this.env.send(from, { type: 'accepted', ballot });
  }
  onAccepted(from, { ballot }) {
    if (this.phase !== 'accept' || compare(ballot, this.ballot) !== 0) return;
    this.accepts.add(from);
    if (this.accepts.size < this.quorum) return;
    this.toAll({ type: 'decided', value: this.value });
    this.learn(this.value);
  }
  learn(value) {
    this.decided ??= value;
    this.phase = 'idle';
    if (this.timer) this.env.clearTimer(this.timer);
    for (const request of this.waiting.splice(0)) this.env.reply(request, this.decided);
  }
}
