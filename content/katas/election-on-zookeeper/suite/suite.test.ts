// @slow
/** Tests the suite with in-process programs. content.test.ts judges the solutions and mutants in the sandbox. */
import { expect, test } from 'vitest';
import { mutantOf } from '#content/testing/mutants.ts';
import { solutionsOf } from '#content/testing/solutions.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { inTime } from '#grader/kit/testing/in-time.ts';
import suite from './index.ts';

const slug = 'election-on-zookeeper';
const solutions = solutionsOf(slug);

async function judge(source: string, schedules: number) {
  const session = suite.open(inProcessProgram(source, { inSteps: true }), { seed: 7301, schedules });
  await inTime(session.exploring!(Infinity), suite);
  return inTime(session.concluding!(), suite);
}

test('the same seed always gives the same result', async () => {
  const { source } = solutions.find(({ file }) => file === 'callbacks.js')!;
  const result = await judge(source, 20);
  expect(result).toMatchObject({ kind: 'explored', schedules: 20, violations: [] });
  expect(await judge(source, 20)).toEqual(result);
});

test.each([
  ['ephemeral-parent', 'only-ephemeral-children', /^Node A created `\/jobs` as `EPHEMERAL` at \d+ ms/],
  [
    'watches-the-leader',
    'no-herd',
    /^The znode of node . went at .* That woke node . at .*, node . at .* and node . at/,
  ],
])('the verdict on %s says how it broke %s', async (name, rule, sentence) => {
  const result = await judge((await mutantOf(slug, name)).source, 3);
  const violations = result.kind === 'explored' ? result.violations : [];
  expect(violations.find(({ invariant }) => invariant === rule)?.message).toMatch(sentence);
});

const schedules = suite.directed + 3_000;

test.each(solutions)('$file passes 3,000 seeded schedules @full', async ({ source }) => {
  expect(await judge(source, schedules)).toMatchObject({ kind: 'explored', schedules, violations: [] });
});
