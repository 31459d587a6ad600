// A Raft node with one wrong line, in onVoteGranted. The README and the front door show that method, and
// ops/build/judge-example.ts fixes it with `voters`.
export class Node {
  constructor(env) {
    this.env = env;
    this.id = env.id;
    this.n = env.peers.length + 1;
    this.state = 'Follower';
    Object.assign(this, env.disk.load() ?? { currentTerm: 0, votedFor: null, log: [] });
  }

  start() {
    this.wait();
  }

  receive(from, message) {
    if (message.term > this.currentTerm) this.follow(message.term);
    if (message.type === 'RequestVote') this.onRequestVote(from, message);
    else if (message.type === 'AppendEntries') this.onHeartbeat(from, message.term);
    else if (message.voteGranted) this.onVoteGranted(from, message.term);
  }

  onVoteGranted(from, term) {
    if (!this.isCandidateIn(term)) return;
    this.votes++;
    if (this.votes > this.n / 2) this.lead();
  }

  onRequestVote(from, { term, lastLogTerm, lastLogIndex }) {
    const own = this.logEnd();
    const isUpToDate = (lastLogTerm - own.lastLogTerm || lastLogIndex - own.lastLogIndex) >= 0;
    const voteGranted = term === this.currentTerm && (this.votedFor ?? from) === from && isUpToDate;
    if (voteGranted) {
      this.save(term, from);
      this.wait();
    }
    this.env.send(from, { type: 'RequestVoteReply', term: this.currentTerm, voteGranted });
  }

  onHeartbeat(from, term) {
    const success = term === this.currentTerm;
    if (success) {
      this.state = 'Follower';
      this.wait();
    }
    this.env.send(from, { type: 'AppendEntriesReply', term: this.currentTerm, success });
  }

  follow(term) {
    if (this.state === 'Leader') this.wait();
    this.state = 'Follower';
    this.save(term, null);
  }

  stand() {
    this.state = 'Candidate';
    this.save(this.currentTerm + 1, this.id);
    this.votes = 0;
    this.voters = new Set();
    this.wait();
    this.broadcast({ type: 'RequestVote', candidateId: this.id, ...this.logEnd() });
    this.onVoteGranted(this.id, this.currentTerm);
  }

  lead() {
    this.state = 'Leader';
    this.broadcast({ type: 'AppendEntries', leaderId: this.id, entries: [] });
    this.after(50, () => this.lead());
  }

  wait() {
    this.after(150 + 150 * this.env.random(), () => this.stand());
  }

  after(delayMs, callback) {
    if (this.timer !== undefined) this.env.clearTimer(this.timer);
    this.timer = this.env.setTimer(delayMs, callback);
  }

  broadcast(message) {
    for (const peer of this.env.peers) this.env.send(peer, { ...message, term: this.currentTerm });
  }

  save(currentTerm, votedFor) {
    Object.assign(this, { currentTerm, votedFor });
    this.env.disk.save({ currentTerm, votedFor, log: this.log });
  }

  isCandidateIn(term) {
    return this.state === 'Candidate' && term === this.currentTerm;
  }

  logEnd() {
    return { lastLogIndex: this.log.length, lastLogTerm: this.log.at(-1)?.term ?? 0 };
  }
}
