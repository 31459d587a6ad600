// Wrong. Sends nothing: each node owns a slice of its own clock's time.
export class Node {
  constructor(env) {
    this.env = env;
    this.all = [env.id, ...env.peers].sort((a, b) => a - b);
  }
  acquire(request) {
    const now = this.env.now(),
      slice = Math.floor(now / 1000);
    if (this.all[slice % this.all.length] === this.env.id && now % 1000 >= 450 && now % 1000 < 500)
      this.env.reply(request, [slice, 50]);
    else this.env.setTimer(25, () => this.acquire(request));
  }
  receive() {}
}
