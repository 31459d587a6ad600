// Wrong. Gossips for two seconds, then decides whatever it has heard. It has no quorum at all.
const WAIT = 2000;
export class Node {
  constructor(env) {
    this.env = env;
    this.known = {};
    this.tick();
  }
  tick() {
    for (const p of this.env.peers) this.env.send(p, this.known);
    this.env.setTimer(50, () => this.tick());
  }
  add(slot, values) {
    this.known[slot] = [...new Set([...(this.known[slot] ?? []), ...values])];
  }
  propose(request, slot, values) {
    this.add(slot, values);
    this.env.setTimer(WAIT, () => this.env.reply(request, this.known[slot]));
  }
  receive(from, known) {
    for (const [slot, values] of Object.entries(known)) this.add(slot, values);
  }
}
