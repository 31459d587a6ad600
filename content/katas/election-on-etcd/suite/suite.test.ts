// @slow
/** Tests the suite with in-process programs. content.test.ts judges the solutions and mutants in the sandbox. */
import { expect, test } from 'vitest';
import { applied, mutantOf } from '#content/testing/mutants.ts';
import { solutionsOf } from '#content/testing/solutions.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { inTime } from '#grader/kit/testing/in-time.ts';
import { kata } from '../kata.ts';
import suite from './index.ts';

const solutions = solutionsOf('election-on-etcd');

async function judge(source: string, schedules: number, seed = 7301) {
  const session = suite.open(inProcessProgram(source, { inSteps: true }), { seed, schedules });
  await inTime(session.exploring!(Infinity), suite);
  return inTime(session.concluding!(), suite);
}

test('the same seed always gives the same result and trace hash', async () => {
  const { source } = solutions.find(({ file }) => file === 'queue.ts')!;
  const result = await judge(source, 20);
  expect(result).toMatchObject({ kind: 'explored', schedules: 20, violations: [] });
  expect([result.traceHash, result.events]).toMatchInlineSnapshot(`
    [
      "894ead1d8d07f78c",
      2419,
    ]
  `);
  expect(await judge(source, 20)).toEqual(result);
});

test.each([
  ['key-without-a-lease', /^Node A sent a put without a lease at \d+ ms\. It created the key `jobs` at \d+ ms/],
  ['announces-itself-without-the-lease', /That left the key `jobs\/A1` without one at \d+ ms/],
])('the verdict on %s says what its put did', async (name, sentence) => {
  const result = await judge((await mutantOf('election-on-etcd', name)).source, 2);
  const violations = result.kind === 'explored' ? result.violations : [];
  expect(violations.find(({ invariant }) => invariant === 'every-key-has-a-lease')?.message).toMatch(sentence);
});

test('a verdict says that the faults were over when a node was still slow', { timeout: 60_000 }, async () => {
  const result = await judge((await mutantOf('election-on-etcd', 'back-off-never-shrinks')).source, suite.directed);
  expect(result).toMatchObject({
    violations: [
      { message: expect.stringMatching(/The earlier faults had been over for \d\d s, but node . was still/) },
    ],
  });
});

/** The code of mirror.ts in release 0bcd02d5, which always lets go with a delete. */
const releasedMirror = applied(
  [
    ['answered?: boolean;', ''],
    ['bid.answered = true;', ''],
    ['if (!bid.answered) return etcd.leaseRevoke(bid.lease).catch(() => {});', ''],
  ],
  solutions.find(({ file }) => file === 'mirror.ts')!.source,
);

test('the released form of mirror.ts still passes', { timeout: 60_000 }, async () => {
  const { schedules } = kata;
  expect(await judge(releasedMirror, schedules)).toMatchObject({ kind: 'explored', schedules, violations: [] });
});

const schedules = suite.directed + 3_000;

test.each(solutions)('$file passes 3,000 seeded schedules @full', async ({ source }) => {
  expect(await judge(source, schedules)).toMatchObject({ kind: 'explored', schedules, violations: [] });
});
