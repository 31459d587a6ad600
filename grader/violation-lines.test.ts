// @slow
/** Checks the line or function that a verdict blames for a broken rule, using mutants whose faulty line is certain. */
import { describe, expect, test } from 'vitest';
import { mutantOf } from '#content/testing/mutants.ts';
import { solutionsOf } from '#content/testing/solutions.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { leadOf } from '#contract/verdict/lead.ts';
import { violationsOf } from '#contract/verdict/verdict.ts';
import { judge } from './sandbox/testing/shared-judge.ts';

/** The text of the line that the verdict blames for the mutant's rule, and the function. */
async function placeOf(kata: string, name: string) {
  const { file, killedBy, source } = await mutantOf(kata, name);
  const language = file.endsWith('.ts') ? 'typescript' : 'javascript';
  const verdict = await judge.grade({ kata, language, source, schedules: byDepth(100, undefined) });
  const violation = verdict.kind === 'failed' && verdict.violations.find((one) => one.invariant === killedBy);
  if (!violation) throw new Error(`${name} was not killed for ${killedBy}`);
  const { line, within } = violation;
  return { line: line === undefined ? undefined : source.split('\n')[line - 1]!.trim(), within };
}

describe('a violation’s place in the source', () => {
  test.each([
    [
      'a message',
      'raft-election',
      'heartbeat-never-succeeds',
      /^this\.#env\.send\(from, \{ type: 'AppendEntriesReply'/,
    ],
    ['the second of two', 'raft-election', 'grant-sent-twice', /^environment\.send\(from, \{ type: 'RequestVoteReply'/],
    ['what is saved', 'raft-election', 'old-vote-saved-with-the-new-term', /^this\.env\.disk\.save\(/],
    ['a late heartbeat', 'raft-election', 'heartbeats-100-ms-apart', /environment\.setTimer\(/],
    ['a charge', 'idempotent-payments', 'amount-in-units', /charges\.create\(\{ amount: amount \/ 100/],
    ['a deletion', 'idempotent-payments', 'cleans-up-after-itself', /store\.delete\(key\)/],
    ['the last one of a loop without end', 'idempotent-payments', 'polls-for-ever', /store\.get\(key\)/],
  ])('a violation names the line of the call behind %s', async (_, kata, mutant, line) => {
    expect(await placeOf(kata, mutant)).toEqual({ line: expect.stringMatching(line) });
  });

  test.each([
    ['the role that it stays in', 'raft-election', 'candidate-stays-candidate', 'receive'],
    ['an answer', 'idempotent-payments', 'store-failure-is-500', 'handlePayment'],
    ['a stamp', 'logical-clocks', 'vector-by-name', 'localEvent'],
    ['a message that it changed', 'logical-clocks', 'merges-into-the-message', 'receive'],
    ['a trace', 'logical-clocks', 'stays-in-the-queue', 'simulate'],
    ['a list of pairs', 'logical-clocks', 'verify-only-neighbours', 'verify'],
  ])('a violation names only the function behind %s', async (_, kata, mutant, within) => {
    expect(await placeOf(kata, mutant)).toEqual({ within });
  });
});

test('a violation names no line or function if one event hands out what another changes', async () => {
  expect(await placeOf('logical-clocks', 'live-vector-in-messages')).toEqual({});
});

test('a cause has a line even if only its function is known', async () => {
  const kata = 'raft-election';
  const { language, source } = await mutantOf(kata, 'duplicate-votes-counted');
  const cause = leadOf(await judge.grade({ kata, language, source }))?.cause;
  expect(source.split('\n')[cause!.line! - 1]).toBe('  receive(from, message) {');
});

test('an early expiry is blamed on the write that set it, not on one that kept it', async () => {
  const kata = 'payments-on-redis';
  const source = solutionsOf(kata)
    .find(({ file }) => file === 'plain.js')!
    .source.replace('86_400_000', '86_400');
  const verdict = await judge.grade({ kata, language: 'javascript', source, schedules: 100 });
  const early = violationsOf(verdict).find(({ invariant }) => invariant === 'keys-live-24-hours');
  expect(source.split('\n')[early!.line! - 1]).toContain('redis.set(key, claim');
});
