/** A node that grows from the real starter, as a learner's does, and a quick way to judge it. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { applied, type Edit } from '#content/testing/mutants.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import suite from '../index.ts';

const starter = readFileSync(join(import.meta.dirname, '../../starter.js'), 'utf8');

const calmElection: Edit[] = [
  [
    'start() {}',
    `start() { this.wait(); }
     stop() { this.environment.clearTimer(this.timer); }
     after(ms, callback) {
       this.stop();
       this.timer = this.environment.setTimer(ms, callback);
     }
     wait() { this.after(150 + 150 * this.environment.random(), () => this.stand()); }
     tell(to, message) { this.environment.send(to, { ...message, term: this.currentTerm }); }
     stand() {
       this.state = 'Candidate';
       this.currentTerm++;
       this.votedFor = this.id;
       this.votes = 0;
       this.wait();
       for (const peer of this.environment.peers)
         this.tell(peer, { type: 'RequestVote', candidateId: this.id, lastLogIndex: 0, lastLogTerm: 0 });
       this.count(this.id);
     }
     count(voter) {
       if (2 * ++this.votes <= this.environment.peers.length + 1) return;
       this.state = 'Leader';
       this.beat();
     }
     beat() {
       for (const peer of this.environment.peers) this.tell(peer, { type: 'AppendEntries', leaderId: this.id, entries: [] });
       this.after(50, () => this.beat());
     }`,
  ],
  [
    'switch (message.type) {',
    `if (message.term > this.currentTerm) {
       this.currentTerm = message.term;
       this.votedFor = null;
       this.state = 'Follower';
     }
     const current = true;
     switch (message.type) {`,
  ],
  [
    '// term, candidateId, lastLogIndex, lastLogTerm',
    `const voteGranted = current && this.votedFor === null;
     if (voteGranted) { this.votedFor = from; this.wait(); }
     this.tell(from, { type: 'RequestVoteReply', voteGranted });`,
  ],
  ['// term, voteGranted', "if (current && message.voteGranted && this.state === 'Candidate') this.count(from);"],
  [
    '// term, leaderId, entries (always empty)',
    `if (current) { this.state = 'Follower'; this.stop(); }
     this.tell(from, { type: 'AppendEntriesReply', success: current });`,
  ],
];

const crashedLeader: Edit[] = [["'Follower'; this.stop();", "'Follower'; this.wait();"]];

const badNetwork: Edit[] = [
  ['current = true', 'current = message.term === this.currentTerm'],
  ['this.votes = 0', 'this.votes = new Set()'],
  ['++this.votes', 'this.votes.add(voter).size'],
  ['this.votedFor === null', '[null, from].includes(this.votedFor)'],
  ['this.currentTerm = message.term;', "if (this.state === 'Leader') this.wait();\nthis.currentTerm = message.term;"],
];

const restarts: Edit[] = ['this.id', 'null', 'from'].map((vote) => [
  `this.votedFor = ${vote};`,
  `this.votedFor = ${vote}; this.save();`,
]);

const logs: Edit[] = [
  ['lastLogIndex: 0, lastLogTerm: 0', '...this.logEnd()'],
  [
    'const voteGranted =',
    `const own = this.logEnd();
     const voteGranted = (message.lastLogTerm - own.lastLogTerm || message.lastLogIndex - own.lastLogIndex) >= 0 &&`,
  ],
];

const steps = [calmElection, crashedLeader, badNetwork, restarts, logs];

/** The starter after this many steps, one for each stage, and then with these mistakes. */
export const builtUp = (count: number, ...mistakes: Edit[]): string =>
  [...steps.slice(0, count), mistakes].reduce((source, edits) => applied(edits, source), starter);

/** Plays every directed schedule and a few seeded ones. An effort of 0 spares the shrinking. */
export function concluded(source: string, { seed = 1, effort = 1 } = {}) {
  const session = suite.open(inProcessProgram(source), { seed, effort, schedules: suite.directed + 60 });
  session.explore(Infinity);
  return session.conclude();
}

/** The same for a node that must not throw. */
export function judged(source: string, options?: { seed?: number; effort?: number }) {
  const result = concluded(source, options);
  if (result.kind !== 'explored') throw new Error(`crashed: ${result.error}`);
  return result;
}
