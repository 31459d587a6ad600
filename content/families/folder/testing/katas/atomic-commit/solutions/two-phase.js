// Two phases. The coordinator saves its decision before it tells anybody, and repeats it until all confirm.
export class Node {
  constructor(environment) {
    this.env = environment;
    this.all = [environment.id, ...environment.peers];
    this.state = environment.disk.load() ?? { votes: {}, led: {} };
    this.open = {};
    for (const txn of Object.keys(this.state.led)) this.state.led[txn] ??= false;
    this.save();
    for (const txn of Object.keys(this.state.led)) this.drive(Number(txn), null);
  }
  save() {
    this.env.disk.save(this.state);
  }
  veto(request, txn) {
    this.state.votes[txn] ??= false;
    this.save(); // the veto
    this.env.reply(request, !this.state.votes[txn]);
  }
  commit(request, txn) {
    this.state.led[txn] = null;
    this.save();
    this.drive(txn, request);
  }
  drive(txn, request) {
    const run = (this.open[txn] = { request, yes: [], done: [], tries: 0 });
    const tick = () => {
      if (run.done.length === this.all.length) return;
      if (this.state.led[txn] === null && run.tries++ >= 5) this.conclude(txn, false);
      else this.tell(txn);
      this.env.setTimer(100, tick);
    };
    tick();
  }
  tell(txn) {
    const committed = this.state.led[txn];
    for (const to of this.all)
      if (!this.open[txn].done.includes(to))
        this.env.send(to, committed === null ? { type: 'prepare', txn } : { type: 'decision', txn, committed });
  }
  conclude(txn, committed) {
    this.state.led[txn] = committed;
    this.save(); // the decision
    this.tell(txn); // to all
    this.env.reply(this.open[txn].request, committed);
  }
  receive(from, { type, txn, yes, committed }) {
    const run = this.open[txn];
    if (type === 'prepare') {
      this.state.votes[txn] ??= true;
      this.save(); // the promise
      this.env.send(from, { type: 'vote', txn, yes: this.state.votes[txn] });
    } else if (type === 'decision') {
      this.env.decide(txn, committed);
      this.env.send(from, { type: 'done', txn });
    } else if (type === 'done') {
      if (!run.done.includes(from)) run.done.push(from);
    } else if (this.state.led[txn] === null) {
      if (!yes) return this.conclude(txn, false);
      if (!run.yes.includes(from)) run.yes.push(from);
      if (run.yes.length === this.all.length) this.conclude(txn, true);
    }
  }
}
