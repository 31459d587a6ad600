/** What a learner writes in JavaScript for each step of steps.md, by stage. */
import type { Edit } from '#content/testing/mutants.ts';

const methodsEnd = '/** Writes term, vote and log to disk.';
const methods = (code: string): Edit => [methodsEnd, `${code}\n${methodsEnd}`];

const timing: Edit[] = [
  ['start() {}', 'start() { this.wait(); }'],
  methods(
    `stop() { this.environment.clearTimer(this.timer); }
     after(ms, callback) {
       this.stop();
       this.timer = this.environment.setTimer(ms, callback);
     }
     wait() { this.after(150 + 150 * this.environment.random(), () => this.stand()); }
     stand() {
       this.currentTerm++;
     }`,
  ),
];

const standing: Edit[] = [
  [
    'this.currentTerm++;',
    `this.currentTerm++;
     this.state = 'Candidate';
     this.votedFor = this.id;
     this.wait();
     for (const peer of this.environment.peers)
       this.tell(peer, { type: 'RequestVote', candidateId: this.id, ...this.logEnd() });`,
  ],
  methods('tell(to, message) { this.environment.send(to, { ...message, term: this.currentTerm }); }'),
];

const voting: Edit[] = [
  [
    'switch (message.type) {',
    `if (message.term > this.currentTerm) {
       this.currentTerm = message.term;
       this.votedFor = null;
       this.state = 'Follower';
     }
     switch (message.type) {`,
  ],
  [
    '// term, candidateId, lastLogIndex, lastLogTerm',
    `const voteGranted = this.votedFor === null;
     if (voteGranted) { this.votedFor = from; this.wait(); }
     this.tell(from, { type: 'RequestVoteReply', voteGranted });`,
  ],
];

const winning: Edit[] = [
  ['...this.logEnd() });', '...this.logEnd() });\nthis.votes = 0;\nthis.count(this.id);'],
  ['// term, voteGranted', "if (message.voteGranted && this.state === 'Candidate') this.count(from);"],
  methods(
    `count(voter) {
       if (2 * ++this.votes <= this.environment.peers.length + 1) return;
       this.state = 'Leader'; this.stop();
     }`,
  ),
];

const beating: Edit[] = [
  ["'Leader'; this.stop();", "'Leader'; this.beat();"],
  methods(
    `beat() {
       for (const peer of this.environment.peers) this.tell(peer, { type: 'AppendEntries', leaderId: this.id, entries: [] });
       this.after(50, () => this.beat());
     }`,
  ),
];

const following: Edit[] = [
  [
    '// term, leaderId, entries (always empty)',
    `this.state = 'Follower'; this.stop();
     this.tell(from, { type: 'AppendEntriesReply', success: true });`,
  ],
];

const replacing: Edit[] = [["'Follower'; this.stop();", "'Follower'; this.wait();"]];

const refusing: Edit[] = [
  ['switch (message.type) {', 'const current = message.term === this.currentTerm;\nswitch (message.type) {'],
  ['const voteGranted =', 'const voteGranted = current &&'],
  ['if (message.voteGranted', 'if (current && message.voteGranted'],
  ["this.state = 'Follower'; this.wait();", "if (current) { this.state = 'Follower'; this.wait(); }"],
  ['success: true', 'success: current'],
];

const steppingDown: Edit[] = [
  ['this.currentTerm = message.term;', "if (this.state === 'Leader') this.wait();\nthis.currentTerm = message.term;"],
];

const duplicates: Edit[] = [
  ['this.votes = 0', 'this.votes = new Set()'],
  ['++this.votes', 'this.votes.add(voter).size'],
  ['this.votedFor === null', '[null, from].includes(this.votedFor)'],
];

const saving: Edit[] = ['this.id', 'null', 'from'].map((vote) => [
  `this.votedFor = ${vote};`,
  `this.votedFor = ${vote}; this.save();`,
]);

const comparing: Edit[] = [
  [
    'const voteGranted =',
    `const own = this.logEnd();
     const voteGranted = (message.lastLogTerm - own.lastLogTerm || message.lastLogIndex - own.lastLogIndex) >= 0 &&`,
  ],
];

export const javaScriptStages: Edit[][][] = [
  [timing, standing, voting, winning, beating, following],
  [replacing],
  [refusing, steppingDown, duplicates],
  [saving],
  [comparing],
];
