// Plain JavaScript without async: each step is a callback, and a change of state makes all earlier ones void.
// It remembers its path, and searches by a random name only if a create has failed.
export class Candidate {
  #env;
  #zk;
  #round = 0;
  #name;
  /** Undefined before the create is sent, and null until its answer comes. */
  #path;

  constructor(env) {
    this.#env = env;
  }

  start() {
    this.#name = `${this.#env.id}-${Math.floor(this.#env.random() * 2 ** 32).toString(16)}-`;
    this.#path = undefined;
    this.#zk = this.#env.connect((state) => {
      this.#round++;
      this.#env.follow();
      if (state === 'EXPIRED') this.start();
      if (state === 'CONNECTED') this.#resume();
    });
  }

  stop() {
    this.#round++;
    this.#env.follow();
    return this.#zk.close().catch(() => {});
  }

  /** Goes on with `next`, or with the handler for the error's code, unless the round is over by then. */
  #after(call, next, handlers = {}) {
    const round = this.#round;
    call.then(
      (answer) => round === this.#round && next(answer),
      (error) => round === this.#round && handlers[error.code]?.(),
    );
  }

  #resume() {
    if (this.#path === undefined) this.#join();
    else if (this.#path === null) this.#search();
    else this.#check();
  }

  #join() {
    this.#path = null;
    const created = this.#zk.create(`${this.#env.election}/${this.#name}`, '', 'EPHEMERAL_SEQUENTIAL');
    this.#after(created, (path) => this.#joined(path), { NO_NODE: () => this.#createElection() });
  }

  #createElection() {
    const join = () => this.#join();
    this.#after(this.#zk.create(this.#env.election, '', 'PERSISTENT'), join, { NODE_EXISTS: join });
  }

  #search() {
    const found = (names) => {
      const mine = names.find((name) => name.startsWith(this.#name));
      if (mine) this.#joined(`${this.#env.election}/${mine}`);
      else this.#join();
    };
    this.#after(this.#zk.getChildren(this.#env.election), found, { NO_NODE: () => this.#createElection() });
  }

  #joined(path) {
    this.#path = path;
    this.#check();
  }

  #check() {
    this.#after(this.#zk.getChildren(this.#env.election), (names) => {
      const number = numberOf(this.#path);
      const ahead = names.filter((name) => numberOf(name) < number).sort((a, b) => numberOf(a) - numberOf(b));
      if (ahead.length === 0) this.#env.lead(number);
      else this.#watch(`${this.#env.election}/${ahead.at(-1)}`);
    });
  }

  #watch(path) {
    const round = this.#round;
    const check = () => round === this.#round && this.#check();
    this.#after(this.#zk.getData(path, check), () => {}, { NO_NODE: check });
  }
}

const numberOf = (name) => Number(name.slice(-10));
