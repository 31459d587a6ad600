// Multi-Paxos with a stable leader. One prepare covers all slots, and every request goes through the log.
const HEARTBEAT_MS = 50;
const RETRY_MS = 200;

// A ballot is [round, node].
const compare = (a, b) => a[0] - b[0] || a[1] - b[1];

export class Node {
  constructor(env) {
    this.env = env;
    this.quorum = Math.floor((env.peers.length + 1) / 2) + 1;

    // The acceptor's state is all that survives a restart.
    const saved = env.disk.load() ?? { promised: [0, 0], accepted: {} };
    this.promised = saved.promised;
    this.accepted = saved.accepted; // slot -> { slot, ballot, command }

    this.role = 'follower';
    this.leader = null;
    this.ballot = null;
    this.highestRound = 0;

    this.chosen = []; // the applied commands, by slot; null is a no-op
    this.values = new Map();
    this.done = new Set();
    this.open = new Map();

    this.awaitLeader();
  }

  save() {
    this.env.disk.save({ promised: this.promised, accepted: this.accepted });
  }

  toPeers(message) {
    for (const to of this.env.peers) this.env.send(to, message);
  }

  // One timer serves for elections and for heartbeats.
  after(ms, action) {
    if (this.timer !== undefined) this.env.clearTimer(this.timer);
    this.timer = this.env.setTimer(ms, action);
  }

  receive(from, message) {
    if (message.ballot) this.highestRound = Math.max(this.highestRound, message.ballot[0]);
    switch (message.type) {
      case 'command':
        return this.onCommand(message.command);
      case 'prepare':
        return this.onPrepare(from, message);
      case 'promise':
        return this.onPromise(from, message);
      case 'accept':
        return this.onAccept(from, message);
      case 'accepted':
        return this.onAccepted(from, message);
      case 'refused':
        return this.onRefused(message);
      case 'heartbeat':
        return this.onHeartbeat(from, message);
      case 'behind':
        return this.onBehind(from, message);
      case 'catch-up':
        return this.onCatchUp(message);
    }
  }

  // Clients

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
    this.forward(command);
  }

  forward(command) {
    if (!this.open.has(command.id)) return;
    if (this.role === 'leader') this.onCommand(command);
    else if (this.leader !== null) this.env.send(this.leader, { type: 'command', command });
    this.env.setTimer(RETRY_MS, () => this.forward(command));
  }

  answer(id, result) {
    if (this.open.delete(id)) this.env.reply(id, result);
  }

  // Elections

  awaitLeader() {
    this.after(150 + 150 * this.env.random(), () => this.stand());
  }

  follow(leader) {
    this.role = 'follower';
    this.leader = leader;
    this.awaitLeader();
  }

  stand() {
    this.role = 'candidate';
    this.leader = null;
    this.ballot = [Math.max(this.highestRound, this.promised[0]) + 1, this.env.id];
    this.promised = this.ballot;
    this.save(); // the candidate's own promise, so that no ballot is used twice
    const first = this.chosen.length;
    this.promises = new Map([[this.env.id, this.acceptedFrom(first)]]);
    this.toPeers({ type: 'prepare', ballot: this.ballot, first });
    this.awaitLeader();
  }

  onPromise(from, { ballot, entries }) {
    if (this.role !== 'candidate' || compare(ballot, this.ballot) !== 0) return;
    this.promises.set(from, entries);
    if (this.promises.size >= this.quorum) this.lead();
  }

  onRefused({ ballot }) {
    if (this.role !== 'follower' && compare(ballot, this.ballot) > 0) this.follow(null);
  }

  // The leader

  lead() {
    this.role = 'leader';
    this.proposals = new Map(); // slot -> command, until it is applied
    this.acceptances = new Map(); // slot -> the nodes that have accepted
    this.nextSlot = this.chosen.length;

    const highest = new Map();
    for (const entry of [...this.promises.values()].flat()) {
      const best = highest.get(entry.slot);
      if (!best || compare(entry.ballot, best.ballot) > 0) highest.set(entry.slot, entry);
    }

    // Finish what earlier leaders began, and fill the holes with no-ops.
    const lastSlot = Math.max(-1, ...highest.keys());
    while (this.nextSlot <= lastSlot) this.propose(highest.get(this.nextSlot)?.command ?? null);
    this.beat();
  }

  onCommand(command) {
    if (this.role !== 'leader' || this.done.has(command.id)) return;
    const isProposed = [...this.proposals.values()].some((other) => other?.id === command.id);
    if (!isProposed) this.propose(command);
  }

  propose(command) {
    const slot = this.nextSlot++;
    this.proposals.set(slot, command);
    this.accepted[slot] = { slot, ballot: this.ballot, command };
    this.save(); // the leader's own acceptance
    this.countAcceptance(slot, this.env.id);
    this.toPeers({ type: 'accept', ballot: this.ballot, slot, command });
  }

  countAcceptance(slot, node) {
    if (!this.acceptances.has(slot)) this.acceptances.set(slot, new Set());
    this.acceptances.get(slot).add(node);
  }

  isChosen(slot) {
    return this.proposals.has(slot) && this.acceptances.get(slot).size >= this.quorum;
  }

  onAccepted(from, { ballot, slot }) {
    if (this.role !== 'leader' || compare(ballot, this.ballot) !== 0) return;
    if (!this.proposals.has(slot)) return;
    this.countAcceptance(slot, from);
    if (!this.isChosen(this.chosen.length)) return;
    while (this.isChosen(this.chosen.length)) {
      const next = this.chosen.length;
      this.apply(this.proposals.get(next));
      this.proposals.delete(next);
      this.acceptances.delete(next);
    }
    this.announce();
  }

  announce() {
    this.toPeers({ type: 'heartbeat', ballot: this.ballot, commit: this.chosen.length });
  }

  beat() {
    this.announce();
    this.after(HEARTBEAT_MS, () => {
      this.repeatAccepts();
      this.beat();
    });
  }

  repeatAccepts() {
    for (const [slot, command] of this.proposals) {
      const silent = this.env.peers.filter((peer) => !this.acceptances.get(slot).has(peer));
      for (const to of silent) this.env.send(to, { type: 'accept', ballot: this.ballot, slot, command });
    }
  }

  // The acceptor

  acceptedFrom(first) {
    return Object.values(this.accepted).filter(({ slot }) => slot >= first);
  }

  refuse(to) {
    this.env.send(to, { type: 'refused', ballot: this.promised });
  }

  onPrepare(from, { ballot, first }) {
    if (compare(ballot, this.promised) < 0) return this.refuse(from); // an old prepare
    if (compare(ballot, this.promised) > 0) {
      this.follow(null);
      this.promised = ballot;
      this.save(); // before promising
    }
    this.env.send(from, { type: 'promise', ballot, entries: this.acceptedFrom(first) });
  }

  onAccept(from, { ballot, slot, command }) {
    if (compare(ballot, this.promised) < 0) return this.refuse(from); // an old accept
    this.follow(from);
    this.promised = ballot; // accepting is promising
    this.accepted[slot] = { slot, ballot, command };
    this.save(); // before accepting
    this.env.send(from, { type: 'accepted', ballot, slot });
  }

  // The learner

  onHeartbeat(from, { ballot, commit }) {
    if (compare(ballot, this.promised) < 0) return this.refuse(from); // an old leader
    this.follow(from);
    while (this.chosen.length < commit) {
      // Only a command that this leader proposed is sure to be the chosen one.
      const entry = this.accepted[this.chosen.length];
      if (!entry || compare(entry.ballot, ballot) !== 0) break;
      this.apply(entry.command);
    }
    if (this.chosen.length < commit) this.env.send(from, { type: 'behind', first: this.chosen.length });
  }

  onBehind(from, { first }) {
    if (first >= this.chosen.length) return;
    this.env.send(from, { type: 'catch-up', first, commands: this.chosen.slice(first) });
  }

  onCatchUp({ first, commands }) {
    // A leader's heartbeat vouches for its own proposals, so it must not learn those slots from others.
    if (this.role !== 'follower' || first > this.chosen.length) return;
    for (const command of commands.slice(this.chosen.length - first)) this.apply(command);
  }

  apply(command) {
    this.chosen.push(command);
    if (command === null || this.done.has(command.id)) return;
    this.done.add(command.id);
    this.answer(command.id, this.execute(command));
  }

  execute({ op, key, expected, value }) {
    const old = this.values.get(key) ?? null;
    if (op === 'get') return old;
    if (op === 'cas' && old !== expected) return false;
    this.values.set(key, value);
    return op === 'cas' ? true : null;
  }
}
