// The twin of after-func.go. It has one timer and sets it last in each event, as the judge does for all of Go's.
export class Node {
  #env;
  #votes = new Set();
  #timer;

  constructor(env) {
    this.#env = env;
    this.id = env.id;
    this.state = 'Follower';
    Object.assign(this, env.disk.load() ?? { currentTerm: 0, votedFor: null, log: [] });
  }

  start() {
    this.#awaitLeader();
  }

  receive(from, message) {
    if (message.term > this.currentTerm) this.#adopt(message.term);
    const term = this.currentTerm;
    const current = message.term === term;
    switch (message.type) {
      case 'RequestVote': {
        const voteGranted = current && this.#deservesVote(message);
        if (voteGranted) this.#remember(term, message.candidateId);
        this.#env.send(from, { type: 'RequestVoteReply', term, voteGranted });
        if (voteGranted) this.#awaitLeader();
        break;
      }
      case 'RequestVoteReply':
        if (current && message.voteGranted && this.state === 'Candidate') this.#count(from);
        break;
      case 'AppendEntries':
        this.#env.send(from, { type: 'AppendEntriesReply', term, success: current });
        if (!current) break;
        this.state = 'Follower';
        this.#awaitLeader();
    }
  }

  #adopt(term) {
    if (this.state === 'Leader') this.#awaitLeader();
    this.state = 'Follower';
    this.#remember(term, null);
  }

  #deservesVote({ candidateId, lastLogIndex, lastLogTerm }) {
    if (this.votedFor !== null && this.votedFor !== candidateId) return false;
    const own = this.#logEnd();
    return (lastLogTerm - own.lastLogTerm || lastLogIndex - own.lastLogIndex) >= 0;
  }

  #campaign() {
    this.state = 'Candidate';
    this.#votes.clear();
    this.#remember(this.currentTerm + 1, this.id);
    this.#broadcast({ type: 'RequestVote', term: this.currentTerm, candidateId: this.id, ...this.#logEnd() });
    this.#awaitLeader();
    this.#count(this.id);
  }

  #count(voter) {
    if (2 * this.#votes.add(voter).size <= this.#env.peers.length + 1) return;
    this.state = 'Leader';
    this.#heartbeat();
  }

  #heartbeat() {
    this.#broadcast({ type: 'AppendEntries', term: this.currentTerm, leaderId: this.id, entries: [] });
    this.#after(50, () => this.#heartbeat());
  }

  #awaitLeader() {
    this.#after(150 + Math.floor(151 * this.#env.random()), () => this.#campaign());
  }

  #after(milliseconds, act) {
    if (this.#timer) this.#env.clearTimer(this.#timer);
    this.#timer = this.#env.setTimer(milliseconds, act);
  }

  #broadcast(message) {
    for (const peer of this.#env.peers) this.#env.send(peer, message);
  }

  #remember(currentTerm, votedFor) {
    Object.assign(this, { currentTerm, votedFor });
    this.#env.disk.save({ currentTerm, votedFor, log: this.log });
  }

  #logEnd() {
    return { lastLogIndex: this.log.length, lastLogTerm: this.log.at(-1)?.term ?? 0 };
  }
}
