/** The right replica from which each level's wrong one is made. It sends as early as it may, which saves moves. */
export const program = `export class Replica {
  state = 'Follower';
  commitIndex = 0;

  constructor(env) {
    this.env = env;
    this.size = env.peers.length + 1;
    const d = env.disk.load();
    this.currentTerm = d?.currentTerm ?? 0;
    this.log = d?.log ?? [];
  }

  follow(term) {
    this.currentTerm = term;
    this.state = 'Follower';
    this.save();
  }

  lead(term) {
    this.follow(term);
    this.state = 'Leader';
    // The last index that each peer was
    // sent, and the last that it confirmed.
    this.sent = {};
    this.match = {};
    for (const peer of this.env.peers) {
      this.sent[peer] = this.log.length;
      this.match[peer] = 0;
    }
    this.tick();
  }

  propose(command) {
    const term = this.currentTerm;
    this.log.push({ term, command });
    this.save();
    this.commit(this.log.length);
    this.tick();
  }

  tick() {
    for (const peer of this.env.peers)
      this.sendTo(peer);
  }

  sendTo(peer) {
    const prev = this.sent[peer];
    const entries =
      this.log.slice(prev, prev + 2);
    this.sent[peer] += entries.length;
    this.env.send(peer, {
      type: 'AppendEntries',
      term: this.currentTerm,
      prevLogIndex: prev,
      prevLogTerm: this.termAt(prev),
      entries,
      leaderCommit: this.commitIndex,
    });
  }

  receive(from, m) {
    if (m.term > this.currentTerm)
      this.follow(m.term);
    if (m.type === 'AppendEntries')
      this.reply(from, m, this.accept(m));
    else if (this.state === 'Leader')
      this.onReply(from, m);
  }

  accept(m) {
    const prev = m.prevLogIndex;
    if (m.term < this.currentTerm)
      return false;
    if (prev > this.log.length)
      return false;
    if (this.termAt(prev) !== m.prevLogTerm)
      return false;
    this.store(prev, m.entries);
    const last = prev + m.entries.length;
    this.commitIndex = Math.max(
      this.commitIndex,
      Math.min(m.leaderCommit, last),
    );
    return true;
  }

  store(prev, entries) {
    let index = prev;
    for (const entry of entries) {
      index += 1;
      if (this.termAt(index) !== entry.term)
        this.deleteAfter(index - 1);
      this.log[index - 1] = entry;
    }
    this.save();
  }

  deleteAfter(index) {
    this.log = this.log.slice(0, index);
  }

  reply(to, m, success) {
    let index = m.prevLogIndex;
    if (success) index += m.entries.length;
    this.env.send(to, {
      type: 'AppendEntriesReply',
      term: this.currentTerm,
      success,
      index,
    });
  }

  onReply(from, m) {
    if (m.term < this.currentTerm) return;
    if (m.index <= this.match[from]) return;
    if (m.success) {
      this.match[from] = m.index;
      this.commit(m.index);
    } else if (m.index <= this.sent[from]) {
      this.sent[from] = m.index - 1;
      this.sendTo(from);
    }
  }

  commit(i) {
    if (i <= this.commitIndex) return;
    let copies = 1;
    for (const peer of this.env.peers)
      if (this.match[peer] >= i) copies++;
    if (this.termAt(i) !== this.currentTerm)
      return;
    if (copies > this.size / 2)
      this.commitIndex = i;
  }

  termAt(index) {
    return this.log[index - 1]?.term ?? 0;
  }

  save() {
    this.env.disk.save({
      currentTerm: this.currentTerm,
      log: this.log,
    });
  }
}
`;
