// The slowest design that is right: one entry per tick, and one step back per refusal.
export class Replica {
  state = 'Follower';
  commitIndex = 0;
  #env;
  #next = {};
  #match = {};

  constructor(env) {
    this.#env = env;
    const { currentTerm, log } = env.disk.load() ?? { currentTerm: 0, log: [] };
    this.currentTerm = currentTerm;
    this.log = log;
  }

  follow(term) {
    this.#become('Follower', term);
  }

  lead(term) {
    this.#become('Leader', term);
    for (const peer of this.#env.peers) {
      this.#next[peer] = this.log.length + 1;
      this.#match[peer] = 0;
    }
  }

  propose(command) {
    this.log.push({ term: this.currentTerm, command });
    this.#save();
  }

  tick() {
    this.#commit();
    for (const peer of this.#env.peers) {
      const prevLogIndex = this.#next[peer] - 1;
      this.#env.send(peer, {
        type: 'AppendEntries',
        term: this.currentTerm,
        prevLogIndex,
        prevLogTerm: prevLogIndex > 0 ? this.log[prevLogIndex - 1].term : 0,
        entries: this.log.slice(prevLogIndex, prevLogIndex + 1),
        leaderCommit: this.commitIndex,
      });
    }
  }

  receive(from, message) {
    if (message.term > this.currentTerm) this.follow(message.term);
    if (message.type === 'AppendEntries') return this.#answer(from, message);
    if (this.state !== 'Leader' || message.term !== this.currentTerm) return;
    if (message.success) {
      // A late reply sets both back, which costs a tick but does no harm.
      this.#match[from] = message.index;
      this.#next[from] = message.index + 1;
    } else if (this.#next[from] > 1) {
      this.#next[from] -= 1;
    }
  }

  #answer(leader, { term, prevLogIndex, prevLogTerm, entries, leaderCommit }) {
    const reply = (success, index) =>
      this.#env.send(leader, { type: 'AppendEntriesReply', term: this.currentTerm, success, index });
    const fits = prevLogIndex === 0 || this.log[prevLogIndex - 1]?.term === prevLogTerm;
    if (term < this.currentTerm || !fits) return reply(false, prevLogIndex);

    const firstNew = entries.findIndex((entry, offset) => this.log[prevLogIndex + offset]?.term !== entry.term);
    if (firstNew !== -1) {
      this.log.length = prevLogIndex + firstNew;
      this.log.push(...entries.slice(firstNew));
      this.#save();
    }
    const matched = prevLogIndex + entries.length;
    this.commitIndex = Math.max(this.commitIndex, Math.min(leaderCommit, matched));
    reply(true, matched);
  }

  #commit() {
    const { peers } = this.#env;
    for (let index = this.commitIndex + 1; index <= this.log.length; index++) {
      const copies = 1 + peers.filter((peer) => this.#match[peer] >= index).length;
      const isOwn = this.log[index - 1].term === this.currentTerm;
      if (isOwn && copies > (peers.length + 1) / 2) this.commitIndex = index;
    }
  }

  #become(state, term) {
    this.state = state;
    this.currentTerm = term;
    this.#save();
  }

  #save() {
    this.#env.disk.save({ currentTerm: this.currentTerm, log: this.log });
  }
}
