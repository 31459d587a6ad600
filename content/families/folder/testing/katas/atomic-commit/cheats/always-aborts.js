// Wrong. Aborts everything.
export class Node {
  constructor(env) {
    this.env = env;
    this.txns = env.disk.load() ?? [];
    this.tick();
  }
  tick() {
    for (const p of [this.env.id, ...this.env.peers]) this.env.send(p, this.txns);
    this.env.setTimer(300, () => this.tick());
  }
  veto(request) {
    this.env.reply(request, true);
  }
  commit(request, txn) {
    this.txns.push(txn);
    this.env.disk.save(this.txns);
    this.env.reply(request, false);
  }
  receive(from, txns) {
    for (const txn of txns)
      if (!(this.seen ??= new Set()).has(txn)) {
        this.seen.add(txn);
        this.env.decide(txn, false);
      }
  }
}
