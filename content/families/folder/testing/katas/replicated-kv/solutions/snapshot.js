// Paxos on a snapshot. It holds the values, and for each node the appends of its last round.
export class Node {
  constructor(environment) {
    this.env = environment;
    this.all = [environment.id, ...environment.peers];
    this.state = environment.disk.load() ?? { promised: 0, accepted: 0, log: { values: {}, last: {} }, used: 0 };
    this.seen = Math.max(this.state.promised, this.state.used);
    this.waiting = [];
  }
  append(request, key, value) {
    this.submit({ request, key, value });
  }
  get(request, key) {
    this.submit({ request, key });
  }
  submit(entry) {
    this.waiting.push(entry);
    if (!this.round) this.start();
  }
  start() {
    this.round = null;
    if (this.waiting.length === 0) return;
    const ballot = (this.seen = this.state.used = (Math.floor(this.seen / 100) + 1) * 100 + this.env.id);
    this.env.disk.save(this.state); // the ballot
    const round = (this.round = {
      ballot,
      entries: [...this.waiting],
      phase: 'promise',
      from: [],
      best: { accepted: -1 },
    });
    for (const to of this.all) this.env.send(to, { type: 'prepare', ballot });
    this.env.setTimer(60 + Math.floor(this.env.random() * 300), () => this.round === round && this.start());
  }
  receive(from, message) {
    const { type, ballot } = message;
    const { state, round } = this;
    this.seen = Math.max(this.seen, ballot);
    if (type === 'prepare' || type === 'accept') {
      if (ballot < state.promised) return this.env.send(from, { type: 'no', ballot: state.promised });
      state.promised = ballot;
      if (type === 'accept') Object.assign(state, { accepted: ballot, log: message.log });
      this.env.disk.save(state); // the vote
      this.env.send(
        from,
        type === 'accept'
          ? { type: 'accepted', ballot }
          : { type: 'promise', ballot, accepted: state.accepted, log: state.log },
      );
      return;
    }
    if (!round || ballot !== round.ballot || type !== round.phase || round.from.includes(from)) return;
    round.from.push(from);
    if (type === 'promise' && message.accepted > round.best.accepted) round.best = message;
    if (round.from.length <= this.all.length / 2) return;
    if (type === 'promise') {
      const { values, last } = round.best.log;
      for (const e of round.entries)
        if (e.value !== undefined && !last[this.env.id]?.includes(e.request))
          values[e.key] = (values[e.key] ?? '') + e.value;
      last[this.env.id] = round.entries.map((e) => e.request);
      Object.assign(round, { phase: 'accepted', from: [], log: { values, last } });
      for (const to of this.all) this.env.send(to, { type: 'accept', ballot, log: round.log });
      return;
    }
    this.waiting = this.waiting.filter((e) => !round.entries.includes(e));
    for (const { request, key, value } of round.entries)
      this.env.reply(request, value === undefined ? (round.log.values[key] ?? '') : null);
    this.start();
  }
}
