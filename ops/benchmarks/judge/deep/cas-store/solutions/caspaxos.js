// CASPaxos. Each key is a Paxos register without a log, and remembers each node's last batch of requests.
const compare = (a, b) => a[0] - b[0] || a[1] - b[1];

export class Node {
  constructor(env) {
    this.env = env;
    this.all = [env.id, ...env.peers];
    this.quorum = Math.floor(this.all.length / 2) + 1;
    this.disk = env.disk.load() ?? { round: 0, keys: {} };
    this.seen = 0;
    this.jobs = new Map();
  }
  save() {
    this.env.disk.save(this.disk);
  }
  toAll(message) {
    for (const to of this.all) this.env.send(to, message);
  }
  slot(key) {
    return (this.disk.keys[key] ??= { promised: [0, 0], ballot: [0, 0], state: { value: null, last: {} } });
  }

  get(id, key) {
    this.take(key, { id, op: 'get' });
  }
  put(id, key, value) {
    this.take(key, { id, op: 'put', value });
  }
  cas(id, key, expected, value) {
    this.take(key, { id, op: 'cas', expected, value });
  }
  take(key, command) {
    if (this.jobs.has(key)) return void this.jobs.get(key).queue.push(command);
    this.begin(key, [command]);
  }
  begin(key, batch) {
    const job = { key, batch, queue: [] };
    this.jobs.set(key, job);
    this.prepare(job);
  }
  prepare(job) {
    this.disk.round = Math.max(this.disk.round, this.seen) + 1;
    this.save(); // the round
    Object.assign(job, { ballot: [this.disk.round, this.env.id], phase: 'promise', heard: new Map() });
    this.toAll({ type: 'prepare', key: job.key, ballot: job.ballot });
    job.timer = this.env.setTimer(60 + 160 * this.env.random(), () => this.prepare(job));
  }
  change(state, batch) {
    if (state.last[this.env.id]?.id === batch[0].id) return state;
    let { value } = state;
    const results = batch.map((command) => {
      if (command.op === 'get') return value;
      const writes = command.op === 'put' || value === command.expected;
      if (writes) value = command.value;
      return command.op === 'put' ? null : writes;
    });
    return { value, last: { ...state.last, [this.env.id]: { id: batch[0].id, results } } };
  }
  receive(from, m) {
    const { type, key, ballot } = m;
    this.seen = Math.max(this.seen, ballot[0]);
    if (type === 'prepare' || type === 'accept') {
      const slot = this.slot(key);
      if (compare(ballot, slot.promised) < 0)
        return this.env.send(from, { type: 'refused', key, ballot: slot.promised });
      slot.promised = ballot;
      if (type === 'accept') Object.assign(slot, { ballot, state: m.state });
      this.save(); // the slot
      return this.env.send(
        from,
        type === 'accept'
          ? { type: 'accepted', key, ballot }
          : { type: 'promise', key, ballot, at: slot.ballot, state: slot.state },
      );
    }
    const job = this.jobs.get(key);
    if (job?.phase !== type || compare(ballot, job.ballot) !== 0) return;
    job.heard.set(from, m);
    if (job.heard.size < this.quorum) return;
    if (type === 'accepted') return this.finish(job);
    const [best] = [...job.heard.values()].sort((a, b) => compare(b.at, a.at));
    job.state = this.change(best.state, job.batch);
    Object.assign(job, { phase: 'accepted', heard: new Map() });
    this.toAll({ type: 'accept', key, ballot: job.ballot, state: job.state });
  }
  finish(job) {
    this.env.clearTimer(job.timer);
    this.jobs.delete(job.key);
    job.batch.forEach(({ id }, i) => this.env.reply(id, job.state.last[this.env.id].results[i]));
    if (job.queue.length > 0) this.begin(job.key, job.queue);
  }
}
