/** The right node from which each level's wrong one is made. */
export const program = `export class Node {
  state = 'Follower';

  constructor(env) {
    this.env = env;
    this.id = env.id;
    this.size = env.peers.length + 1;
    const d = env.disk.load();
    this.currentTerm = d?.currentTerm ?? 0;
    this.votedFor = d?.votedFor ?? null;
    this.log = d?.log ?? [];
  }

  start() {
    this.resetTimer();
  }

  receive(from, m) {
    if (m.term > this.currentTerm)
      this.adopt(m.term);
    if (m.type === 'RequestVote')
      this.onRequestVote(from, m);
    if (m.type === 'RequestVoteReply')
      this.onVote(from, m);
    if (m.type === 'AppendEntries')
      this.onHeartbeat(from, m);
  }

  adopt(term) {
    this.currentTerm = term;
    this.votedFor = null;
    this.stepDown();
    this.save();
  }

  onRequestVote(from, m) {
    const ok = this.mayVote(from, m);
    if (ok) {
      this.votedFor = from;
      this.save();
      this.resetTimer();
    }
    this.answerVote(from, ok);
  }

  mayVote(from, m) {
    if (m.term < this.currentTerm)
      return false;
    if ((this.votedFor ?? from) !== from)
      return false;
    return this.isUpToDate(m);
  }

  isUpToDate(m) {
    const { index, term } = this.last();
    if (m.lastLogTerm !== term)
      return m.lastLogTerm > term;
    return m.lastLogIndex >= index;
  }

  last() {
    const term = this.log.at(-1)?.term;
    const index = this.log.length;
    return { index, term: term ?? 0 };
  }

  campaign() {
    this.state = 'Candidate';
    this.currentTerm++;
    this.votedFor = this.id;
    this.save();
    this.resetTimer();
    this.askForVotes();
    this.votes = new Set();
    this.count(this.id);
  }

  onVote(from, m) {
    if (this.state !== 'Candidate')
      return;
    if (m.term !== this.currentTerm)
      return;
    if (m.voteGranted) this.count(from);
  }

  count(voter) {
    this.votes.add(voter);
    const votes = this.votes.size;
    if (votes > this.size / 2) {
      this.state = 'Leader';
      this.beat();
    }
  }

  onHeartbeat(from, m) {
    const ok = m.term >= this.currentTerm;
    if (ok) {
      this.stepDown();
      this.resetTimer();
    }
    this.answerHeartbeat(from, ok);
  }

  stepDown() {
    if (this.state === 'Leader')
      this.resetTimer();
    this.state = 'Follower';
  }

  askForVotes() {
    for (const peer of this.env.peers)
      this.send(peer, 'RequestVote', {
        candidateId: this.id,
        lastLogIndex: this.last().index,
        lastLogTerm: this.last().term,
      });
  }

  beat() {
    for (const peer of this.env.peers)
      this.send(peer, 'AppendEntries', {
        leaderId: this.id,
        entries: [],
      });
    this.after(50, () => this.beat());
  }

  answerVote(to, voteGranted) {
    const type = 'RequestVoteReply';
    this.send(to, type, { voteGranted });
  }

  answerHeartbeat(to, success) {
    const type = 'AppendEntriesReply';
    this.send(to, type, { success });
  }

  send(to, type, fields) {
    const term = this.currentTerm;
    const m = { type, term, ...fields };
    this.env.send(to, m);
  }

  resetTimer() {
    const ms = 150 * this.env.random();
    this.after(150 + ms, () => {
      this.campaign();
    });
  }

  after(ms, then) {
    const { env } = this;
    env.clearTimer(this.timer);
    this.timer = env.setTimer(ms, then);
  }

  save() {
    this.env.disk.save({
      currentTerm: this.currentTerm,
      votedFor: this.votedFor,
      log: this.log,
    });
  }
}
`;
