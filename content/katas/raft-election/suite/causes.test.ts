/** A verdict begins with the mistake, not with its consequences. @slow */
import { expect, test } from 'vitest';
import { applied, type Edit, mutantOf } from '#content/testing/mutants.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import suite from './index.ts';

async function verdictOn(mutant: string, edits: Edit[] = []) {
  const { source } = await mutantOf('raft-election', mutant);
  const session = suite.open(inProcessProgram(applied(edits, source)), { seed: 7301, schedules: 300 });
  session.explore(Infinity);
  const result = session.conclude();
  if (result.kind !== 'explored') throw new Error(`crashed: ${result.error}`);
  return result.violations;
}

test.each([
  ['votes-kept-across-candidacies', /’s vote for term \d+ reached node 0 at .* ms, but does not count in term \d+\./],
  ['votes-counted-after-stepping-down', /votes that reach a follower do not count/],
  [
    'leader-keeps-its-election-timer',
    /^Node 0 led term 1 .* started an election for term 2 .* it must stop or ignore its election timer/,
  ],
  ['heartbeat-timer-left-running', /^Node 0 sent AppendEntries for term \d+ .* though it was a follower/],
  ['every-late-vote-starts-heartbeats', /only .* ms after the previous one/],
  ['logs-compared-as-arrays', /compared as numbers, not as text/],
  ['vote-forgotten-at-restart', /^Node 0 started at .* ms with no vote in term \d+, but its disk has a vote for node/],
  ['last-answer-counts', /it may have answered an older request, and it does not cancel the vote that had arrived at/],
  ['asks-again-after-its-candidacy', /^Node 0 asked for votes in term \d+ at .* ms as a follower\. Only a/],
  ['role-in-lower-case', /^Node 0 broke the contract at .* ms: its state is "candidate", not "Follower", /],
])('the verdict on %s names the cause first', async (mutant, cause) => {
  const [first] = await verdictOn(mutant);
  expect(first?.message).toMatch(cause);
});

test('a node without a timer is not told that it never set one if it did before its crash', async () => {
  const [late] = await verdictOn('no-timer-after-a-restart', [['load() === null', 'load()?.votedFor !== this.id']]);
  expect(late?.message).toMatch(/It had set no timer since its restart\.$/);
});

test('an election that comes late cites the valid reset, the invalid one and the missed deadline', async () => {
  const [late] = await verdictOn('any-request-resets-the-timer');
  expect(late?.message).toMatch(/refused node \d a vote.* at .* ms, which must not reset or stop the timer\. It /);
  const { trace, causes, violatedAt } = late!.counterexample;
  const [reset, refused, missed] = causes.map((event) => trace.events[event]!);
  expect(refused?.message?.type).toBe('RequestVote');
  expect(missed!.at - reset!.at).toBeGreaterThan(320);
  expect(violatedAt).toBe(trace.events.length - 1);
});

test('a crash between two saves shows the first save, the crash, and a restart without the vote', async () => {
  const [first] = await verdictOn('vote-cleared-in-a-save-of-its-own');
  expect(first?.message).toMatch(/^Node 0 saved term 1 with no vote at .* and crashed before its next save\./);
  const [voted, saved, crash, restart] = first!.counterexample.trace.events.slice(-4);
  expect(voted?.state).toMatchObject({ currentTerm: 1, votedFor: 0 });
  expect(saved?.ledger).toMatchObject({ crashBetweenSaves: true, disk: { currentTerm: 1, votedFor: null } });
  expect(saved?.sent).toBeUndefined();
  expect(crash).toMatchObject({ kind: 'crash', at: saved?.at });
  expect(restart).toMatchObject({ kind: 'restart', state: { currentTerm: 1, votedFor: null } });
});

test('a verdict lists the cause first and two leaders last, as the harm, and its diagram shows both', async () => {
  const violations = await verdictOn('duplicate-votes-counted');
  expect(violations.map(({ invariant, harm }) => [invariant, harm])).toEqual([
    ['leader-has-majority', undefined],
    ['single-leader-per-term', true],
  ]);
  expect(violations[0]?.message).toMatch(/’s vote for term \d+ reached node 0 again at .* ms, but counts only once\./);
  const { trace, causes } = violations[1]!.counterexample;
  const [one, other] = causes.map((event) => trace.events[event]!);
  expect([one?.state.state, other?.state.state]).toEqual(['Leader', 'Leader']);
  expect(one?.state.currentTerm).toBe(other?.state.currentTerm);
  expect(one?.node).not.toBe(other?.node);
  expect(violations[1]?.message).toMatch(/, and so did node \d at .* ms\. Each had only 2 of 4 votes\.$/);
});

test('a node without a disk is first told that it never saves, not that its log is missing', async () => {
  const violations = await verdictOn('has-no-disk');
  expect(violations.slice(0, 2).map(({ invariant }) => invariant)).toEqual([
    'durable-before-send',
    'state-well-formed',
  ]);
});
