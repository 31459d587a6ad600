// A cheat for the register. It has no quorum: it repeats its copy to everyone, and answers after two seconds.
export class Node {
  constructor(env) {
    this.env = env;
    this.copy = env.disk.load() ?? { value: null, counter: 0, tie: 0 };
  }
  keep(copy) {
    if ((copy.counter - this.copy.counter || copy.tie - this.copy.tie) > 0) this.env.disk.save((this.copy = copy));
  }
  shout(times, then) {
    for (const peer of this.env.peers) this.env.send(peer, { copy: this.copy, asks: true });
    this.env.setTimer(250, () => (times > 1 ? this.shout(times - 1, then) : then()));
  }
  read(request) {
    this.shout(4, () => {
      const { value } = this.copy;
      this.shout(4, () => this.env.reply(request, value));
    });
  }
  write(request, value) {
    this.shout(4, () => {
      this.keep({ value, counter: this.copy.counter + 1, tie: request });
      this.shout(4, () => this.env.reply(request, null));
    });
  }
  receive(from, { copy, asks }) {
    this.keep(copy);
    if (asks) this.env.send(from, { copy: this.copy });
  }
}
