// @slow
import { expect, test } from 'vitest';
import { solutionsOf } from '#content/testing/solutions.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';

/** Each program adds a member to what it sends or saves. */
const cases = [
  ['raft-election', 'plain.js', 'success: true }', 'success: true, round: 1 }', 'The message', 'round'],
  ['raft-election', 'plain.js', 'log: this.log }', 'log: this.log, boots: 1 }', 'The saved state', 'boots'],
  ['raft-log', 'one-at-a-time.js', 'success, index }', 'success, index, round: 1 }', 'The message', 'round'],
  [
    'raft-log',
    'one-at-a-time.js',
    'log: this.log }',
    'log: this.log.map((one) => ({ ...one, at: 1 })) }',
    'The saved state',
    'at',
  ],
] as const;

test.each(cases)('%s names a member that does not arrive (%#)', async (kata, file, part, changed, what, member) => {
  const right = solutionsOf(kata).find((one) => one.file === file)!.source;
  const source = right.replace(part, changed);
  const line = right.split('\n').findIndex((one) => one.includes(part)) + 1;
  expect(await judge.run({ kata, language: 'javascript', source, seed: 1 })).toMatchObject({
    remarks: [
      { message: expect.stringContaining(`${what} holds the member "${member}", which does not arrive`), line },
    ],
  });
  expect(await judge.grade({ kata, language: 'javascript', source, seed: 1, schedules: 5 })).toMatchObject({
    kind: 'passed',
  });
});

test.each(['raft-election', 'raft-log'])('%s finds nothing dropped from the contract’s own values', async (kata) => {
  for (const { source, language } of [solutionsOf(kata)[0]!, solutionsOf(kata, 'python')[0]!])
    expect(await judge.run({ kata, language, source, seed: 1 })).not.toHaveProperty('remarks');
});
