// @slow
/** A learner who follows steps.md gains one step per submission, and hears of a mistake at the step that made it. */
import { describe, expect, test } from 'vitest';
import { builtBySteps, expectToFollowSteps, sharesOfSteps } from '#content/testing/follows-steps.ts';
import { applied, type Edit } from '#content/testing/mutants.ts';
import { testOmissions } from '#content/testing/step-omissions.ts';
import { stepsPassed } from '#contract/verdict/steps.ts';
import { concluded } from './suite/testing/built-up.ts';
import { goSteps } from './testing/go-steps.ts';
import { javaScriptStages } from './testing/javascript-steps.ts';
import { pythonSteps } from './testing/python-steps.ts';

const kata = 'raft-election';
const programs = {
  javascript: builtBySteps(kata, 'javascript', javaScriptStages.flat()),
  python: builtBySteps(kata, 'python', pythonSteps),
  go: builtBySteps(kata, 'go', goSteps),
};

describe('a learner gains one step per submission', { timeout: 600_000 }, () => {
  test('in JavaScript', () => expectToFollowSteps(kata, 'javascript', programs.javascript));
  test('in Python @full', () => expectToFollowSteps(kata, 'python', programs.python));
  test('in Go @full @go', () => expectToFollowSteps(kata, 'go', programs.go));
});

test.each(['javascript', 'python', 'go'] as const)(
  'no step needs over a third of the lines in %s',
  async (language) => {
    expect(Math.max(...(await sharesOfSteps(language, programs[language])))).toBeLessThanOrEqual(1 / 3);
  },
);

testOmissions(kata, programs.javascript, [
  ['a timer', 'election-not-late', ['start() { this.wait(); }', 'start() {}']],
  ['becoming a candidate', 'candidacy-starts-new-term', ["this.state = 'Candidate';", '']],
  ['adopting the term', 'higher-term-adopted', ['this.currentTerm = message.term;', '']],
  [
    'a fresh count',
    'leader-has-majority',
    ['this.votes = 0', 'this.votes ??= new Set()'],
    ['++this.votes', 'this.votes.add(voter).size'],
  ],
  ['heartbeats', 'heartbeat-on-winning', ["'Leader'; this.beat();", "'Leader'; this.stop();"]],
  ['becoming a follower', 'candidate-yields-to-leader', ["this.state = 'Follower'; this.stop();", 'this.stop();']],
  ['restarting the timer', 'election-not-late', ["'Follower'; this.wait();", "'Follower'; this.stop();"]],
  [
    'keeping its role',
    'older-term-refused',
    ["if (current) { this.state = 'Follower';", "this.state = 'Follower'; if (current) {"],
  ],
  ['ending its heartbeats', 'deposed-leader-silent', ['this.after(50,', 'this.stop(); this.environment.setTimer(50,']],
  ['counting voters', 'leader-has-majority', ['new Set()', '[]'], ['add(voter).size', 'push(voter)']],
  ['saving a vote', 'durable-before-send', ['from; this.save();', 'from;']],
  ['comparing last terms', 'vote-needs-up-to-date-log', ['message.lastLogTerm - own.lastLogTerm || ', '']],
]);

test.each<[step: number, mistake: string, rule: string, edit: Edit]>([
  [1, 'waits too briefly', 'election-not-early', ['150 + 150', '300']],
  [1, 'waits too long', 'election-not-late', ['150 + 150', '150 + 300']],
  [2, 'forgets its own vote', 'candidacy-starts-new-term', ['this.votedFor = this.id;', '']],
  [2, 'stands only once', 'election-not-late', ['this.id;\n     this.wait();', 'this.id;']],
  [2, 'always waits equally long', 'election-timeout-drawn-anew', ['150 * this.environment.random()', '50']],
  [2, 'ignores its log', 'candidacy-starts-new-term', ['...this.logEnd()', 'lastLogIndex: 0, lastLogTerm: 0']],
  [3, 'keeps its vote in a new term', 'higher-term-adopted', ['this.votedFor = null;', '']],
  [3, 'takes the id 0 for no vote', 'one-vote-per-term', ['this.votedFor === null', '!this.votedFor']],
  [3, 'keeps its timer after voting', 'election-not-early', ['from; this.wait();', 'from;']],
  [
    3,
    'restarts its timer after refusing',
    'election-not-late',
    ['this.wait(); }\n     this.tell', '} this.wait(); this.tell'],
  ],
  [4, 'settles for half', 'leader-has-majority', ['++this.votes <=', '++this.votes <']],
  [4, 'counts refusals', 'leader-has-majority', ['message.voteGranted &&', '']],
  [4, 'counts votes as a follower', 'leader-stood-for-election', [" && this.state === 'Candidate'", '']],
  [4, 'waits for a reply when alone', 'won-election-taken', ['this.count(this.id);', 'this.votes++;']],
  [4, 'keeps its timer as leader', 'leader-leads-on', ["'Leader'; this.stop();", "'Leader';"]],
  [
    5,
    'delays its first heartbeat',
    'heartbeat-on-winning',
    ["'Leader'; this.beat();", "'Leader'; this.after(50, () => this.beat());"],
  ],
  [5, 'sends only one heartbeat', 'heartbeat-interval', ['this.after(50, () => this.beat());', 'this.stop();']],
  [8, 'counts an old vote', 'older-term-refused', ['current && message.voteGranted', 'message.voteGranted']],
  [8, 'leaves an old request unanswered', 'every-request-answered', ['switch (', 'if (current) switch (']],
  [9, 'only stops its heartbeats', 'election-not-late', ["'Leader') this.wait();", "'Leader') this.stop();"]],
  [9, 'restarts its timer in any role', 'election-not-late', ["if (this.state === 'Leader') ", '']],
])('step %i stops a node that %s @full', (step, _, invariant, edit) => {
  const result = concluded(applied([edit], programs.javascript[step]!), { effort: 0 });
  expect(result.steps?.within?.shortfall).toMatchObject({ violation: { invariant } });
  expect(stepsPassed(result)?.passed).toBe(step - 1);
});
