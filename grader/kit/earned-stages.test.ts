import { expect, test } from 'vitest';
import type { SessionResult } from '#contract/judge/judge-session.ts';
import { at, finding } from '../check/finding.ts';
import { defineRule } from './scenario/rule.ts';
import { scenario } from './scenario/scenario.ts';
import type { Stage } from './stages.ts';
import { defineSuite } from './suite.ts';
import { inProcessProgram } from './testing/in-process-program.ts';

const rule = defineRule<boolean>({
  id: 'fine',
  title: 'All is fine',
  headline: 'Not fine',
  explanation: 'It should be.',
  source: 'this test',
  check: (breaks) => (breaks ? finding`It broke ${at(0)}.` : null),
});

interface Changes {
  /** How many stages there are. Default: 3. */
  count?: number;
  hasQuotas?: boolean;
  ceiling?: number;
  schedules?: number;
}

/**
 * A schedule is a number, whose hundreds are its stage. The search plays 0, 100 and 200. A stage's quota is three of
 * the next four numbers. `breaks` is an expression in `n`.
 */
function judge(breaks: string, { count = 3, hasQuotas = true, ceiling, schedules = 5 }: Changes = {}) {
  const forQuotas: number[] = [];
  const firsts = [0, 100, 200].slice(0, count);
  const numbers = scenario<number, boolean>({
    id: 'numbers',
    title: 'Some numbers',
    directed: firsts,
    share: 1,
    seeded: () => 0,
    play(number, subject, log) {
      if (number % 100 > 0) forQuotas.push(number);
      for (let left = number % 100 > 0 ? 10 : 1; left > 0; left--) log.event(number);
      return Boolean(subject.call('breaks', () => (subject.load().breaks as (number: number) => unknown)(number)));
    },
    rules: [rule],
    smaller: () => [],
    asData: (number) => [{ kind: 'number', number }],
    trace: () => ({ nodes: 1, events: [{ at: 0, node: 0, kind: 'local', state: {} }] }),
  });
  const stages = firsts.map((first): Stage<number> => {
    const quotas = () => [{ plays: [1, 2, 3, 4].map((nth) => numbers.playOf(first + nth)), count: 4, heldMin: 3 }];
    const id = String(first);
    return { id, title: id, scenarios: [numbers], brings: (number) => number >= first, ...(hasQuotas && { quotas }) };
  });
  const suite = defineSuite({ exports: {}, scenarios: [numbers], stages, rules: [rule], visible: () => null, ceiling });
  const kept: SessionResult[] = [];
  function* keep(result: SessionResult): Generator<void, void> {
    kept.push(result);
    yield* [];
  }
  const program = inProcessProgram(`export function breaks(n) { return ${breaks}; }`);
  const session = suite.open(program, { seed: 1, schedules, keep });
  session.explore(Infinity);
  const result = session.conclude();
  return { result, earns: earningsIn(result), provisional: kept.map(earningsIn), forQuotas };
}

const earningsIn = ({ stages }: SessionResult) => stages!.map(({ earns }) => earns);

test('a broken stage earns its share if it meets its quota, but the last needs a pass', () => {
  expect(judge('[0, 1, 102].includes(n)')).toMatchObject({
    earns: [true, true, false],
    result: { stages: [{ outcome: 'broken' }, { outcome: 'not-reached' }, { outcome: 'not-reached' }] },
  });
  expect(judge('n === 0', { count: 1 })).toMatchObject({ earns: [false], forQuotas: [] });
});

test('no stage earns a share after one that does not', () => {
  expect(judge('n <= 2').earns).toEqual([false, false, false]);
});

test('a quota stops as soon as its result is certain', () => {
  expect(judge('[0, 101, 102].includes(n)').forQuotas).toEqual([1, 2, 3, 101, 102]);
});

test('a stage that held earns its share without a further execution', () => {
  expect(judge('false')).toMatchObject({ earns: [true, true, true], forQuotas: [] });
  expect(judge('n > 0 && n <= 100')).toMatchObject({ earns: [true, true, false], forQuotas: [101, 102, 103] });
});

test('a pass that ends before the later stages plays no quota', () => {
  expect(judge('false', { schedules: 1 })).toMatchObject({ earns: [true, false, false], forQuotas: [] });
});

test('an error counts as one execution that did not hold', () => {
  expect(judge('[0, 1, 101, 102].includes(n) && null.field')).toMatchObject({
    result: { kind: 'crashed' },
    earns: [true, false, false],
  });
});

test('an execution with too many events does not hold', () => {
  expect(judge('n === 0', { ceiling: 100 }).earns).toEqual([true, true, false]);
  expect(judge('n === 0', { ceiling: 10 }).earns).toEqual([false, false, false]);
});

test('a provisional verdict has the stages that held, and then each further one as it is earned', () => {
  expect(judge('n === 100').provisional.slice(-2)).toEqual([
    [true, false, false],
    [true, true, false],
  ]);
});

test('quotas change nothing else in a verdict, and a kata without them says nothing of shares', () => {
  const strict = judge('n === 0', { hasQuotas: false });
  const { result } = judge('n === 0');
  expect({ ...result, stages: result.stages!.map(({ earns: _, ...stage }) => stage) }).toEqual(strict.result);
});
