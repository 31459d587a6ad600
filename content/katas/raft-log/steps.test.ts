// @slow
/** A learner who follows steps.md gains one step per submission, and hears of a mistake at the step that made it. */
import { describe, expect, test } from 'vitest';
import { builtBySteps, expectToFollowSteps, sharesOfSteps } from '#content/testing/follows-steps.ts';
import { applied, type Edit } from '#content/testing/mutants.ts';
import { testOmissions } from '#content/testing/step-omissions.ts';
import { stepsPassed } from '#contract/verdict/steps.ts';
import { judged } from './suite/testing/judging.ts';
import { goSteps } from './testing/go-steps.ts';
import { javaScriptSteps } from './testing/javascript-steps.ts';
import { pythonSteps } from './testing/python-steps.ts';

const kata = 'raft-log';
const programs = {
  javascript: builtBySteps(kata, 'javascript', javaScriptSteps),
  python: builtBySteps(kata, 'python', pythonSteps),
  go: builtBySteps(kata, 'go', goSteps),
};

describe('a learner gains one step per submission', { timeout: 600_000 }, () => {
  test('in JavaScript @full', () => expectToFollowSteps(kata, 'javascript', programs.javascript));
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
  ['becoming a follower', 'elections-obeyed', ["this.state = 'Follower';", '']],
  [
    'each peer’s next index',
    'tick-reaches-every-peer',
    ['this.environment.peers.map((peer) => [peer, this.log.length + 1])', ''],
  ],
  ['raising the match', 'log-reaches-everyone', ['Math.max(this.match.get(peer), reply.index)', '0']],
  ['following a higher term', 'higher-term-adopted', ['this.follow(message.term);', ';']],
  ['committing after a reply', 'proposal-commits', [['+ 1);', 'this.commit();'], '+ 1);']],
  ['the lower number', 'follower-commits-matched', ['Math.min(request.leaderCommit, index)', 'request.leaderCommit']],
  [
    'comparing the terms',
    'previous-entry-checked',
    ['this.termAt(index) !== request.prevLogTerm', 'index > this.log.length'],
  ],
  [
    'skipping an entry',
    'truncate-only-at-conflict',
    ['if (index <= this.log.length) continue;', 'this.log.length = index - 1;'],
  ],
  ['refusing an old leader', 'older-term-refused', ['request.term < this.currentTerm', 'false']],
  ['backing up', 'log-reaches-everyone', ['this.next.get(peer) - 1', 'this.next.get(peer)']],
  [
    'dropping what follows',
    'conflict-drops-tail',
    ['this.log.length = index - 1;', 'this.log[index - 1] = entry; continue;'],
  ],
  ['looking at the term', 'commit-own-term', [' && this.termAt(index) === this.currentTerm', '']],
]);

test('a check’s counterexample keeps the judge’s follower, because the learner has yet to write one', async () => {
  const { steps } = await judged(programs.javascript[2]!, 0);
  expect(steps?.within?.shortfall).toMatchObject({
    violation: {
      invariant: 'log-reaches-everyone',
      counterexample: { schedule: expect.arrayContaining([expect.objectContaining({ standIns: [1] })]) },
    },
  });
});

test.each<[step: number, mistake: string, rule: string, edit: Edit]>([
  [1, 'never saves its term', 'term-saved', ["'Follower';\n    this.save();", "'Follower';"]],
  [1, 'appends the wrong term', 'leader-only-appends', ['term: this.currentTerm, command', 'term: 7, command']],
  [2, 'counts its entries from 0', 'request-matches-log', ['slice(next - 1, next + 1)', 'slice(next, next + 2)']],
  [2, 'sends all its entries', 'request-matches-log', ['slice(next - 1, next + 1)', 'slice(next - 1)']],
  [
    2,
    'skips an empty request',
    'tick-reaches-every-peer',
    ['of this.next)', 'of this.next) if (next <= this.log.length)'],
  ],
  [2, 'states no previous term', 'request-matches-log', ['this.termAt(next - 1)', '0']],
  [3, 'moves on too far', 'log-reaches-everyone', ['this.match.get(peer) + 1', 'this.match.get(peer) + 2']],
  [5, 'settles for half', 'commit-needs-majority', ['stored.length / 2', '(stored.length - 1) / 2']],
  [5, 'waits for everyone', 'proposal-commits', ['Math.floor(stored.length / 2)', 'stored.length - 1']],
  [5, 'waits for a reply when alone', 'proposal-commits', [['this.save();', 'this.commit();'], 'this.save();']],
  [6, 'commits its whole log', 'follower-commits-matched', ['leaderCommit, index', 'leaderCommit, this.log.length']],
  [6, 'lowers its commit index', 'commit-never-falls', ['Math.max(this.commitIndex, ', '(']],
  [
    7,
    'accepts any empty request',
    'previous-entry-checked',
    ['if (this.termAt', 'if (request.entries.length && this.termAt'],
  ],
  [7, 'refuses with its own last index', 'reply-names-match', ['false, index', 'false, index: this.log.length']],
  [9, 'counts an old reply', 'commit-needs-majority', ['reply.term !== this.currentTerm ||', '']],
  [10, 'backs out of its log', 'index-stays-in-log', ['Math.max(this.match.get(peer) + 1, ', '(']],
])('step %i stops a replica that %s @full', async (step, _, invariant, edit) => {
  const result = await judged(applied([edit], programs.javascript[step]!), 0);
  expect(result.steps?.within?.shortfall).toMatchObject({ violation: { invariant } });
  expect(stepsPassed(result)?.passed).toBe(step - 1);
});
