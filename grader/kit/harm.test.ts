import { expect, test } from 'vitest';
import { at, finding } from '../check/finding.ts';
import { defineRule } from './scenario/rule.ts';
import { scenario } from './scenario/scenario.ts';
import { defineSuite } from './suite.ts';
import { inProcessProgram } from './testing/in-process-program.ts';

const rule = (id: string, breaks: (number: number) => boolean) =>
  defineRule<number>({
    id,
    title: id,
    explanation: id,
    source: 'this test',
    check: (number) => (breaks(number) ? finding`${number} ${at(0)}.` : null),
  });

/** The first schedule breaks six rules. The harm comes last, and only seeded schedules can do it. */
function judge(harms: (number: number) => boolean) {
  const rules = [...[...'abcdef'].map((id) => rule(id, () => true)), { ...rule('harm', harms), harm: true as const }];
  const numbers = scenario<number, number>({
    id: 'numbers',
    title: 'Some numbers',
    directed: [0],
    share: 1,
    seeded: (random) => random.below(100),
    play: (number) => number,
    rules,
    smaller: (number) => (number > 0 ? [number - 1] : []),
    asData: (number) => [{ kind: 'number', number }],
    trace: () => ({ nodes: 1, events: [{ at: 0, node: 0, kind: 'local', state: {} }] }),
  });
  const suite = defineSuite({ exports: {}, scenarios: [numbers], rules, visible: () => null });
  const session = suite.open(inProcessProgram(''), { seed: 1, schedules: 1_000 });
  session.explore(Infinity);
  const result = session.conclude();
  if (result.kind !== 'explored') throw new Error('crashed');
  return result;
}

test('a full verdict still finds and shrinks the violation that does harm, and readers see it first', () => {
  const { violations } = judge((number) => number >= 95);
  expect(violations.map(({ invariant }) => invariant)).toEqual(['a', 'b', 'c', 'd', 'e', 'harm']);
  expect(violations.filter(({ harm }) => harm)).toMatchObject([{ invariant: 'harm', message: '95 at tick 0.' }]);
  expect(violations.filter(({ lead }) => lead)).toMatchObject([{ invariant: 'harm' }]);
});

test('the search for a harmful violation stops once it finds one, or after 100 further schedules', () => {
  expect(judge(() => true).schedules).toBe(1);
  expect(judge(() => false)).toMatchObject({ schedules: 101, violations: { length: 5 } });
});
