// Lazy. The coordinator runs every task itself.
export class Node {
  constructor(env) {
    this.env = env;
  }
  job(request, name, tasks) {
    for (const phase of [0, 1]) for (let task = 0; task < tasks; task++) this.env.run(name, phase, task);
    this.env.reply(request, null);
  }
  receive() {}
}
