import { expect, test } from 'vitest';
import { violationsShown } from '#contract/verdict/violations.ts';
import { at, finding } from '../check/finding.ts';
import { defineRule, type Rule } from './scenario/rule.ts';
import { type Plan, scenario } from './scenario/scenario.ts';
import { defineSuite } from './suite.ts';
import { inProcessProgram } from './testing/in-process-program.ts';
import { Crash } from './world/subject.ts';

const rule = (id: string, breaks: (number: number) => boolean, reached?: (number: number) => boolean) =>
  defineRule<number>({
    id,
    title: `The rule ${id}`,
    explanation: id,
    source: 'this test',
    reached,
    check: (number) => (breaks(number) ? finding`Wrong ${at(0)}.` : null),
  });
const never = () => false;

/** Each schedule is a number, which is also its observation: 1, 2 and 3 come first, then only 4. */
function judge(rules: Rule<number>[], differs: Partial<Plan<number, number>> = {}) {
  const numbers = scenario<number, number>({
    id: 'numbers',
    title: 'Numbers',
    directed: [1, 2, 3],
    share: 1,
    seeded: () => 4,
    play: (number, _, log) => (log.event(number), number),
    rules,
    smaller: () => [],
    asData: () => [],
    trace: (number) => ({ nodes: 1, events: [{ at: 0, node: 0, kind: 'local', state: { number } }] }),
    ...differs,
  });
  const visible = () => ({ kind: 'crashed', error: 'unused' }) as const;
  const suite = defineSuite({ exports: {}, scenarios: [numbers], rules, visible });
  const session = suite.open(inProcessProgram(''), { seed: 1, schedules: 10 });
  session.explore(10);
  return session.conclude();
}
const outcomesOf = ({ rules }: ReturnType<typeof judge>) => rules?.map(({ outcome }) => outcome);

test('a rule is held only if a schedule put it to the test', () => {
  const rules = [rule('always', never), rule('later', never, (number) => number === 4), rule('idle', never, never)];
  expect(judge(rules).rules).toEqual([
    { id: 'always', title: 'The rule always', bonus: false, outcome: 'held' },
    { id: 'later', title: 'The rule later', bonus: false, outcome: 'held' },
    { id: 'idle', title: 'The rule idle', bonus: false, outcome: 'not-reached' },
  ]);
});

test('a rule that breaks late counts as broken, even if it was never marked as reached', () => {
  const breaks = (number: number) => number === 3;
  expect(outcomesOf(judge([rule('a', breaks), rule('b', breaks, never)]))).toEqual(['broken', 'broken']);
});

test('a full verdict lists further broken rules as broken, and untried ones as not reached', () => {
  const broken = Array.from({ length: violationsShown + 2 }, (_, index) => rule(`r${index}`, () => true));
  const result = judge([...broken, rule('later', never, (number) => number === 4)]);
  expect(result).toMatchObject({ schedules: 3, violations: { length: violationsShown } });
  expect(outcomesOf(result)).toEqual([...broken.map(() => 'broken'), 'not-reached']);
});

test('a schedule that crashes can break a rule, but cannot show that one holds', () => {
  const play = (number: number) => {
    if (number === 2) throw Object.assign(new Crash('no'), { broken: ['c'] });
    return number;
  };
  const result = judge([rule('a', never), rule('b', never, (number) => number > 1), rule('c', never)], { play });
  expect(result.kind).toBe('crashed');
  expect(outcomesOf(result)).toEqual(['held', 'not-reached', 'broken']);
});

test('a pass shows the first suitable typical schedule, which does not affect the verdict', () => {
  const rules = [rule('a', (number) => number === 7), rule('b', never, (number) => number === 8)];
  const plain = judge(rules);
  const typical = judge(rules, { typical: [7, 8, 9] });
  expect(plain).toMatchObject({ sample: { events: [{ state: { number: 1 } }] } });
  expect(typical).toMatchObject({ sample: { events: [{ state: { number: 8 } }] } });
  expect({ ...typical, sample: null }).toEqual({ ...plain, sample: null });
});
