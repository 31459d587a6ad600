// Viewstamped Replication (Liskov and Cowling, 2012).
// All nodes may restart at once, so a disk takes the place of the paper's recovery protocol.
// The node that a client calls plays the paper's client: it repeats the request until it has a result.
const TICK_MS = 50;
const RETRY_MS = 150;
const PATIENCE_MS = 350;

export class Node {
  constructor(env) {
    this.env = env;
    this.members = [env.id, ...env.peers].sort((a, b) => a - b);
    this.quorum = Math.floor(this.members.length / 2) + 1;

    const saved = env.disk.load() ?? { view: 0, lastNormalView: 0, log: [] };
    this.view = saved.view;
    this.lastNormalView = saved.lastNormalView;
    this.log = saved.log; // The op-number is the log's length.
    this.status = saved.lastNormalView === saved.view ? 'normal' : 'view-change';

    this.commitNumber = 0;
    this.store = new Map();
    this.results = new Map(); // The client table: request id -> result.
    this.waiting = new Set(); // Ids that this node's own clients wait for.
    this.acknowledged = new Map(); // Backup -> how much of this view's log it has.
    this.startViewChanges = new Set();
    this.doViewChanges = new Map();

    this.viewTimer = null;
    this.resetViewTimer();
    env.setTimer(TICK_MS, () => this.tick());
  }

  primary() {
    return this.members[this.view % this.members.length];
  }

  isActivePrimary() {
    return this.status === 'normal' && this.primary() === this.env.id;
  }

  save() {
    this.env.disk.save({ view: this.view, lastNormalView: this.lastNormalView, log: this.log });
  }

  send(to, message) {
    this.env.send(to, { ...message, view: this.view });
  }

  broadcast(message) {
    for (const peer of this.env.peers) this.send(peer, message);
  }

  resetViewTimer() {
    if (this.viewTimer !== null) this.env.clearTimer(this.viewTimer);
    this.viewTimer = this.env.setTimer(PATIENCE_MS, () => {
      if (this.isActivePrimary()) this.resetViewTimer();
      else this.startViewChange(this.view + 1);
    });
  }

  // Anything may be lost, so say again what matters now.
  tick() {
    if (this.isActivePrimary()) {
      this.broadcast({ type: 'Commit', opNumber: this.log.length, commitNumber: this.commitNumber });
    } else if (this.status === 'view-change') {
      this.broadcast({ type: 'StartViewChange' });
      this.maybeDoViewChange();
    }
    this.env.setTimer(TICK_MS, () => this.tick());
  }

  receive(from, message) {
    switch (message.type) {
      case 'Request':
        return this.onRequest(message.request);
      case 'Reply':
        return this.answer(message.id, message.result);
      case 'Prepare':
        return this.onPrepare(from, message);
      case 'PrepareOk':
        return this.onPrepareOk(from, message);
      case 'Commit':
        return this.onCommit(from, message);
      case 'StartViewChange':
        return this.onStartViewChange(from, message);
      case 'DoViewChange':
        return this.onDoViewChange(from, message);
      case 'StartView':
        return this.onStartView(from, message);
      case 'GetState':
        return this.onGetState(from, message);
      case 'NewState':
        return this.onNewState(from, message);
    }
  }

  // Clients

  get(id, key) {
    this.submit({ id, operation: 'get', key });
  }

  put(id, key, value) {
    this.submit({ id, operation: 'put', key, value });
  }

  cas(id, key, expected, value) {
    this.submit({ id, operation: 'cas', key, expected, value });
  }

  submit(request) {
    this.waiting.add(request.id);
    this.forward({ ...request, origin: this.env.id });
  }

  forward(request) {
    if (!this.waiting.has(request.id)) return;
    if (this.primary() === this.env.id) this.onRequest(request);
    else this.send(this.primary(), { type: 'Request', request });
    this.env.setTimer(RETRY_MS, () => this.forward(request));
  }

  answer(id, result) {
    if (this.waiting.delete(id)) this.env.reply(id, result);
  }

  sendResult(request, result) {
    if (request.origin === this.env.id) this.answer(request.id, result);
    else this.send(request.origin, { type: 'Reply', id: request.id, result });
  }

  // Normal operation

  onRequest(request) {
    if (!this.isActivePrimary()) return;
    if (this.results.has(request.id)) {
      this.sendResult(request, this.results.get(request.id));
      return;
    }
    if (this.log.some((entry) => entry.id === request.id)) return;
    this.log.push(request);
    this.save();
    this.broadcast({ type: 'Prepare', request, opNumber: this.log.length, commitNumber: this.commitNumber });
  }

  // Whether a message from a primary belongs to the view whose log we hold.
  // If we missed the start of its view, ask for the log, but keep ours until that arrives.
  followsPrimary(from, message) {
    if (message.view < this.view) return false;
    if (message.view > this.view) this.leaveViewFor(message.view);
    this.resetViewTimer();
    if (this.status === 'normal') return true;
    this.send(from, { type: 'GetState', after: this.commitNumber });
    return false;
  }

  onPrepare(from, message) {
    if (!this.followsPrimary(from, message)) return;
    if (message.opNumber === this.log.length + 1) {
      this.log.push(message.request);
      this.save();
    }
    this.catchUpAndAcknowledge(from, message);
  }

  onCommit(from, message) {
    if (this.followsPrimary(from, message)) this.catchUpAndAcknowledge(from, message);
  }

  catchUpAndAcknowledge(primary, message) {
    if (message.opNumber > this.log.length) this.send(primary, { type: 'GetState', after: this.log.length });
    else this.acknowledge(primary);
    this.executeUpTo(message.commitNumber);
  }

  acknowledge(primary) {
    this.send(primary, { type: 'PrepareOk', opNumber: this.log.length });
  }

  onPrepareOk(from, message) {
    if (message.view !== this.view || !this.isActivePrimary()) return;
    this.acknowledged.set(from, Math.max(message.opNumber, this.acknowledged.get(from) ?? 0));
    const lengths = [this.log.length, ...this.acknowledged.values()].sort((a, b) => b - a);
    this.executeUpTo(lengths[this.quorum - 1] ?? 0);
  }

  executeUpTo(opNumber) {
    while (this.commitNumber < Math.min(opNumber, this.log.length)) {
      const request = this.log[this.commitNumber];
      this.commitNumber += 1;
      const result = this.execute(request);
      this.results.set(request.id, result);
      if (this.isActivePrimary()) this.sendResult(request, result);
    }
  }

  execute({ operation, key, expected, value }) {
    const current = this.store.get(key) ?? null;
    if (operation === 'get') return current;
    if (operation === 'cas' && current !== expected) return false;
    this.store.set(key, value);
    return operation === 'cas' ? true : null;
  }

  // View changes

  leaveViewFor(view) {
    this.view = view;
    this.status = 'view-change';
    this.startViewChanges = new Set([this.env.id]);
    this.doViewChanges = new Map();
    this.save(); // A promise to take no further part in older views.
  }

  startViewChange(view) {
    this.leaveViewFor(view);
    this.resetViewTimer();
    this.broadcast({ type: 'StartViewChange' });
  }

  // Whether the message belongs to a view change that is under way. Joins a newer one.
  joinsViewChange(message) {
    if (message.view > this.view) this.startViewChange(message.view);
    return message.view === this.view && this.status === 'view-change';
  }

  onStartViewChange(from, message) {
    if (!this.joinsViewChange(message) || this.startViewChanges.has(from)) return;
    this.startViewChanges.add(this.env.id).add(from);
    this.maybeDoViewChange();
  }

  maybeDoViewChange() {
    if (this.startViewChanges.size < this.quorum || this.primary() === this.env.id) return;
    this.send(this.primary(), { type: 'DoViewChange', ...this.report() });
  }

  report() {
    return { log: this.log, lastNormalView: this.lastNormalView, commitNumber: this.commitNumber };
  }

  onDoViewChange(from, message) {
    if (!this.joinsViewChange(message)) return;
    this.doViewChanges.set(from, message);
    const reports = [this.report(), ...this.doViewChanges.values()];
    if (reports.length < this.quorum) return;

    reports.sort((a, b) => b.lastNormalView - a.lastNormalView || b.log.length - a.log.length);
    const commitNumber = Math.max(...reports.map((report) => report.commitNumber));
    this.enterView(reports[0].log);
    this.broadcast({ type: 'StartView', log: this.log, commitNumber });
    this.executeUpTo(commitNumber);
  }

  onStartView(from, message) {
    if (message.view < this.view) return;
    if (message.view === this.view && this.status === 'normal') return;
    this.view = message.view;
    this.enterView(message.log);
    this.acknowledge(from);
    this.executeUpTo(message.commitNumber);
  }

  enterView(log) {
    this.log = [...log];
    this.status = 'normal';
    this.lastNormalView = this.view;
    this.acknowledged = new Map();
    this.save();
    this.resetViewTimer();
  }

  // State transfer

  onGetState(from, { view, after }) {
    if (view !== this.view || this.status !== 'normal') return;
    this.send(from, { type: 'NewState', after, entries: this.log.slice(after), commitNumber: this.commitNumber });
  }

  onNewState(from, { view, after, entries, commitNumber }) {
    if (view !== this.view || after > this.log.length) return;
    const log = [...this.log.slice(0, after), ...entries];
    if (this.status !== 'normal' || log.length > this.log.length) this.enterView(log);
    this.acknowledge(from);
    this.executeUpTo(commitNumber);
  }
}
