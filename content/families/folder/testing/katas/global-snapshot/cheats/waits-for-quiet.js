// Wrong. Has no markers: each node records once it has seen nothing happen for two seconds.
export class Node {
  constructor(env) {
    this.env = env;
    this.names = [];
    this.stir = 0;
  }
  stirred() {
    const mine = ++this.stir;
    this.env.setTimer(2000, () => {
      if (mine === this.stir) for (const name of this.names.splice(0)) this.env.record(name);
    });
  }
  tell(message) {
    for (const peer of this.env.peers) this.env.send(peer, message);
    this.stirred();
  }
  transfer(coin, target) {
    this.tell({ coin, target });
  }
  snapshot(name) {
    this.names.push(name);
    this.tell({ name });
  }
  receive(from, { coin, target, name }) {
    if (name !== undefined) this.names.push(name);
    else if (target === this.env.id) this.env.credit(coin);
    this.stirred();
  }
}
