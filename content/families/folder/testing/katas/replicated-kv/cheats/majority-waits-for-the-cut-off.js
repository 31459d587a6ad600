// Wrong. It needs every node that it has heard from in the last five seconds, so a cut-off node stops the majority.
export class Node {
  constructor(environment) {
    this.env = environment;
    this.all = [environment.id, ...environment.peers];
    this.state = environment.disk.load() ?? { promised: 0, accepted: 0, log: [], used: 0 };
    this.seen = Math.max(this.state.promised, this.state.used);
    this.waiting = [];
    this.heard = {};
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
      best: { accepted: -1, log: [] },
    });
    for (const to of this.all) this.env.send(to, { type: 'prepare', ballot });
    this.env.setTimer(60 + Math.floor(this.env.random() * 300), () => this.round === round && this.start());
  }
  receive(from, message) {
    const { type, ballot } = message;
    const { state, round } = this;
    this.seen = Math.max(this.seen, ballot);
    this.heard[from] = this.env.now();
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
    if (this.all.some((id) => !round.from.includes(id) && this.env.now() - this.heard[id] < 5000)) return;
    if (type === 'promise') {
      const fresh = round.entries.filter(
        (e) => e.value !== undefined && !round.best.log.some((old) => old.request === e.request),
      );
      Object.assign(round, { phase: 'accepted', from: [], log: [...round.best.log, ...fresh] });
      for (const to of this.all) this.env.send(to, { type: 'accept', ballot, log: round.log });
      return;
    }
    this.waiting = this.waiting.filter((e) => !round.entries.includes(e));
    for (const { request, key, value } of round.entries)
      this.env.reply(
        request,
        value === undefined
          ? round.log
              .filter((e) => e.key === key)
              .map((e) => e.value)
              .join('')
          : null,
      );
    this.start();
  }
}
