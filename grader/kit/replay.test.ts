import { describe, expect, test } from 'vitest';
import type { Replay } from '#contract/verdict/replay.ts';
import { violationsShown } from '#contract/verdict/violations.ts';
import { at, finding } from '../check/finding.ts';
import { withoutChunks } from '../check/shrink.ts';
import { defineRule } from './scenario/rule.ts';
import { type Plan, scenario } from './scenario/scenario.ts';
import { defineSuite } from './suite.ts';
import { inProcessProgram } from './testing/in-process-program.ts';
import { expectToReplay, judged, verdictSeed } from './testing/replaying.ts';

/** The wrong answers of an execution are true. */
type Answers = boolean[];

const rule = (id: string, reached = true) =>
  defineRule<Answers>({
    id,
    title: id,
    explanation: id,
    source: 'this test',
    reached: () => reached,
    check: (wrong) => (reached && wrong.includes(true) ? finding`Wrong ${at(wrong.indexOf(true))}.` : null),
  });
const right = rule('right');

/** A scenario in which the function `name` must multiply numbers by `factor`. */
const plan = (name: string, factor: number): Plan<number[], Answers> => ({
  id: name,
  title: name,
  directed: [[1, 2]],
  share: 1,
  seeded: (random) => Array.from({ length: 20 }, () => random.below(100)),
  play(numbers, subject, log) {
    const multiply = subject.load()[name] as (number: number) => unknown;
    for (const number of numbers) log.event(number);
    return numbers.map((number) => subject.call(name, () => multiply(number)) !== factor * number);
  },
  rules: [right],
  smaller: withoutChunks,
  asData: (numbers) => [{ kind: 'numbers', numbers }],
  fromData: ([entry]) => (entry?.kind === 'numbers' ? entry.integers('numbers', [0, 99], [1, 20]) : null),
  trace: (answers) => ({
    nodes: 1,
    events: answers.map((wrong, at) => ({ at, node: 0, kind: 'local', state: { wrong } })),
  }),
});

const suiteOf = (...plans: Plan<number[], Answers>[]) =>
  defineSuite({
    exports: {},
    scenarios: plans.map(scenario),
    rules: plans[0]!.rules.map(({ id }) => ({ id, bonus: id.startsWith('bonus') })),
    visible: () => ({ kind: 'crashed', error: '' }),
  });

const doubling = plan('double', 2);
const both = suiteOf(doubling, plan('triple', 3));
const program = (double: string, triple = '3 * n') =>
  inProcessProgram(`export const double = (n) => ${double}, triple = (n) => ${triple};`);
const mended = program('2 * n');
const of = (...numbers: number[]): Replay => ({ seed: 5, schedule: [{ kind: 'numbers', numbers }] });

test('a replay uses the seeds to choose between two scenarios with the same data', async () => {
  await expectToReplay(both, program('2 * n', 'n > 90 ? 0 : 3 * n'), mended);
  await expectToReplay(both, program('n > 90 ? 0 : 2 * n'), mended);
});

test('a replay plays its one schedule and shrinks nothing', async () => {
  const replay = { ...of(0, 0, 7, 0), invariant: 'right' };
  expect(await judged(suiteOf(doubling), program('n'), replay)).toMatchObject({
    schedules: 1,
    events: 4,
    violations: [{ message: 'Wrong at tick 2.', counterexample: { seed: 5, schedule: replay.schedule } }],
  });
});

test('the replayed rule is shown even if more rules are broken than a verdict has room for', async () => {
  const rules = Array.from({ length: violationsShown + 1 }, (_, index) => rule(`rule-${index}`));
  const { id } = rules.at(-1)!;
  const result = await judged(suiteOf({ ...doubling, rules }), program('n'), { ...of(1), invariant: id });
  const shown = result.kind === 'explored' ? result.violations.map((violation) => violation.invariant) : [];
  expect(shown).toHaveLength(violationsShown);
  expect(shown).toContain(id);
});

test('a passing replay earns only the bonuses that it tested, and shows its own trace', async () => {
  const suite = suiteOf({ ...doubling, rules: [right, rule('bonus-tested'), rule('bonus-untested', false)] });
  expect(await judged(suite, mended, of(1, 2, 3))).toMatchObject({
    bonus: ['bonus-tested'],
    sample: { events: { length: 3 } },
  });
});

test('a scenario without fromData replays its directed schedules, and refuses others', async () => {
  const suite = suiteOf({ ...doubling, fromData: undefined });
  expect(await judged(suite, mended, of(1, 2))).toMatchObject({ schedules: 1, violations: [] });
  await expect(judged(suite, mended, of(1))).rejects.toThrow('Cannot replay: this kata cannot rebuild this schedule');
});

describe('an unplayable replay', () => {
  const flood = new Array<{ kind: string }>(100_001).fill({ kind: 'numbers' });
  test.each<[string, Partial<Replay>]>([
    ['this kata has no rule "left"', { invariant: 'left' }],
    ['the counterexample’s seed is 4294967296, not a 32-bit integer', { seed: 2 ** 32 }],
    ['the schedule is empty', { schedule: [] }],
    ['the schedule has 100,001 entries, but the maximum is 100,000', { schedule: flood }],
    ['entry 1 of the schedule has no kind', { schedule: [null as never] }],
    ['this kata cannot rebuild this schedule, which starts with "world"', { schedule: [{ kind: 'world' }] }],
    ['in entry 1 of the schedule ("numbers"), numbers must be a list of 1 to 20 integers from 0 to 99', of(0.5)],
    ['the schedule fits several scenarios, and the verdict’s seed does not tell which one it came from', {}],
  ])('the judge refuses a replay because %s', (why, changes) => {
    const options = { seed: verdictSeed, schedules: 1, replay: { ...of(1), ...changes } };
    expect(() => both.open(mended, options)).toThrow(new Error(`Cannot replay: ${why}.`));
  });
});
