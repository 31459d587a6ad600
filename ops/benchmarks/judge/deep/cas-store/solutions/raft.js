// Raft. Every request goes through the log, and a node repeats its open requests to the leader.
export class Node {
  constructor(env) {
    this.env = env;
    this.quorum = Math.floor((env.peers.length + 1) / 2) + 1;
    const saved = env.disk.load() ?? { term: 0, vote: null, log: [] };
    this.term = saved.term;
    this.vote = saved.vote;
    this.log = saved.log;
    this.role = 'follower';
    this.leader = null;
    this.commit = 0;
    this.applied = 0;
    this.values = new Map();
    this.done = new Set();
    this.open = new Map();
    this.wait();
  }
  save() {
    this.env.disk.save({ term: this.term, vote: this.vote, log: this.log });
  }
  send(to, message) {
    this.env.send(to, { ...message, term: this.term });
  }
  termAt(index) {
    return this.log[index - 1]?.term ?? 0;
  }
  after(ms, action) {
    if (this.timer) this.env.clearTimer(this.timer);
    this.timer = this.env.setTimer(ms, action);
  }
  wait() {
    this.after(150 + 150 * this.env.random(), () => this.stand());
  }

  get(id, key) {
    this.take({ id, op: 'get', key });
  }
  put(id, key, value) {
    this.take({ id, op: 'put', key, value });
  }
  cas(id, key, expected, value) {
    this.take({ id, op: 'cas', key, expected, value });
  }
  take(command) {
    this.open.set(command.id, command);
    const again = () => {
      if (!this.open.has(command.id)) return;
      this.forward(command);
      this.env.setTimer(200, again);
    };
    again();
  }
  forward(command) {
    if (this.role === 'leader') this.onCommand(this.env.id, command);
    else if (this.leader !== null) this.send(this.leader, { type: 'command', command });
  }
  answer(id, result) {
    if (this.open.delete(id)) this.env.reply(id, result);
  }
  onCommand(from, command) {
    if (this.log.some((entry) => entry.term === this.term && entry.command?.id === command.id)) return;
    this.append(command);
  }
  append(command) {
    this.log.push({ term: this.term, command });
    this.save(); // the leader's entry
    this.replicate();
  }

  stand() {
    this.role = 'candidate';
    this.leader = null;
    this.term++;
    this.vote = this.env.id;
    this.save(); // the candidacy
    this.votes = new Set([this.env.id]);
    this.wait();
    for (const to of this.env.peers)
      this.send(to, { type: 'vote', last: this.log.length, lastTerm: this.termAt(this.log.length) });
  }
  lead() {
    this.role = 'leader';
    this.next = new Map(this.env.peers.map((peer) => [peer, this.log.length + 1]));
    this.match = new Map(this.env.peers.map((peer) => [peer, 0]));
    this.replicate(); // the first heartbeat
  }
  replicate() {
    for (const to of this.env.peers) this.sendEntries(to);
    this.after(50, () => this.replicate());
  }
  sendEntries(to) {
    const prev = this.next.get(to) - 1;
    this.send(to, {
      type: 'append',
      prev,
      prevTerm: this.termAt(prev),
      entries: this.log.slice(prev),
      commit: this.commit,
    });
  }

  receive(from, m) {
    if (m.term > this.term) {
      if (this.role === 'leader') this.wait();
      Object.assign(this, { term: m.term, vote: null, role: 'follower', leader: null });
      this.save(); // the higher term
    }
    if (m.type === 'vote') this.onVote(from, m);
    if (m.type === 'voted') this.onVoted(from, m);
    if (m.type === 'append') this.onAppend(from, m);
    if (m.type === 'appended') this.onAppended(from, m);
    if (m.type === 'command' && this.role === 'leader') this.onCommand(from, m.command);
  }
  onVote(from, m) {
    const order = m.lastTerm - this.termAt(this.log.length) || m.last - this.log.length;
    const granted = m.term === this.term && order >= 0 && (this.vote ?? from) === from;
    if (granted) {
      this.vote = from;
      this.save(); // the vote
      this.wait();
    }
    this.send(from, { type: 'voted', granted });
  }
  onVoted(from, m) {
    if (this.role !== 'candidate' || m.term !== this.term || !m.granted) return;
    this.votes.add(from);
    if (this.votes.size >= this.quorum) this.lead();
  }
  onAppend(from, m) {
    if (m.term < this.term) return this.send(from, { type: 'appended', ok: false, hint: m.prev });
    this.role = 'follower'; // of this term's leader
    this.leader = from;
    this.wait();
    if (m.prev > this.log.length || this.termAt(m.prev) !== m.prevTerm) {
      const hint =
        m.prev > this.log.length ? this.log.length : this.log.findIndex((entry) => entry.term === this.termAt(m.prev));
      return this.send(from, { type: 'appended', ok: false, hint });
    }
    const fresh = m.entries.findIndex((entry, i) => this.termAt(m.prev + i + 1) !== entry.term);
    if (fresh >= 0) this.log = [...this.log.slice(0, m.prev + fresh), ...m.entries.slice(fresh)];
    const match = m.prev + m.entries.length;
    if (fresh >= 0) this.save(); // the follower's entries
    this.send(from, { type: 'appended', ok: true, match });
    this.commitTo(Math.min(m.commit, match));
  }
  onAppended(from, m) {
    if (this.role !== 'leader' || m.term !== this.term) return;
    if (!m.ok) return void this.next.set(from, Math.min(this.next.get(from), m.hint + 1));
    this.match.set(from, Math.max(this.match.get(from), m.match));
    this.next.set(from, Math.min(this.match.get(from), this.log.length) + 1);
    const held = [this.log.length, ...this.match.values()].sort((a, b) => b - a)[this.quorum - 1];
    if (this.termAt(held) === this.term) this.commitTo(held);
  }
  commitTo(index) {
    this.commit = Math.max(this.commit, index);
    while (this.applied < Math.min(this.commit, this.log.length)) this.apply(this.log[this.applied++].command);
  }
  apply(command) {
    if (!command || this.done.has(command.id)) return;
    this.done.add(command.id);
    const old = this.values.get(command.key) ?? null;
    const writes = command.op === 'put' || (command.op === 'cas' && old === command.expected);
    if (writes) this.values.set(command.key, command.value);
    this.answer(command.id, command.op === 'get' ? old : command.op === 'cas' ? writes : null);
  }
}
