import { expect, test } from 'vitest';
import { at, finding } from '../check/finding.ts';
import { defineRule } from './scenario/rule.ts';
import { type Plan, scenario } from './scenario/scenario.ts';
import type { Stage } from './stages.ts';
import { defineSuite, type SuiteDefinition } from './suite.ts';
import { inProcessProgram } from './testing/in-process-program.ts';

/** A schedule is a number. The program answers with the letters of the rules that it breaks, one per event. */
const rules = [...'abcdefhs'].map((id) =>
  defineRule<string>({
    id,
    title: `Keeps ${id}`,
    headline: `Broke ${id}`,
    explanation: id,
    source: 'this test',
    ...(id === 'h' && { harm: true }),
    check: (broken) => (broken.includes(id) ? finding`${id} ${at(broken.indexOf(id))}.` : null),
  }),
);

interface Changes {
  plan?: Partial<Plan<number, string>>;
  last?: Partial<Stage>;
  suite?: Partial<SuiteDefinition>;
}

function judge(answer: string, { plan, last, suite }: Changes = {}) {
  const numbers = scenario<number, string>({
    id: 'numbers',
    title: 'Some numbers',
    directed: [100, 10, 1, 200, 20, 2],
    share: 1,
    seeded: () => 300,
    play(number, subject, log) {
      log.event(number);
      return String(subject.call('broken', () => (subject.load().broken as (number: number) => unknown)(number)));
    },
    rules,
    smaller: () => [],
    asData: (number) => [{ kind: 'number', number }],
    trace: (broken) => ({
      nodes: 1,
      events: [...`${broken}.`].map((_, at) => ({ at, node: 0, kind: 'local', state: {} })),
    }),
    told: (_, { causes }) => causes,
    ...plan,
  });
  const scenarios = [numbers];
  const stages: Stage<number>[] = [
    { id: 'ones', title: 'Ones', scenarios },
    { id: 'tens', title: 'Tens', scenarios, brings: (number) => number >= 10 },
    { id: 'hundreds', title: 'Hundreds', scenarios, brings: (number) => number >= 100, rules: ['s'], ...last },
  ];
  const program = inProcessProgram(`export function broken(n) { return ${answer}; }`);
  const definition = { exports: {}, scenarios, stages, rules, visible: () => null, ...suite };
  const session = defineSuite(definition).open(program, { seed: 1, schedules: 10, budgeted: true });
  session.explore(Infinity);
  const result = session.conclude();
  const violations = result.kind === 'explored' ? result.violations : [];
  const outcomes = result.stages?.map(({ outcome }) => outcome);
  return { ...result, outcomes, violations, lead: violations.find(({ lead }) => lead) };
}

test('a stage holds only if those before it in its ladder do', () => {
  expect(judge(`''`).outcomes).toEqual(['held', 'held', 'held']);
  expect(judge(`n === 20 ? 'a' : ''`).outcomes).toEqual(['held', 'broken', 'not-reached']);
});

test('a rule of a later stage breaks that stage, even in an early schedule', () => {
  expect(judge(`n === 1 ? 's' : ''`).outcomes).toEqual(['held', 'held', 'broken']);
});

test('a whole stage breaks with any of its ladder, and none holds until it is started', () => {
  expect(judge(`n === 1 ? 'a' : ''`, { last: { whole: true } }).outcomes).toEqual(['broken', 'not-reached', 'broken']);
  const last = { whole: true, started: () => false } as const;
  expect(judge(`''`, { last }).outcomes).toEqual(['not-reached', 'not-reached', 'not-started']);
});

test('the first broken stage leads, even if five worse rules and a harm break later', () => {
  const { violations, lead } = judge(`n >= 100 ? 'abcdefh' : n === 20 ? 'f' : ''`);
  expect(violations.map(({ invariant }) => invariant).join('')).toBe('abcdefh');
  expect(lead).toMatchObject({ headline: 'Broke f', stage: 'tens', counterexample: { schedule: [{ number: 20 }] } });
});

test('a stage leads with its harm', () => {
  expect(judge(`n === 10 ? 'a' : n === 20 ? 'h' : ''`).lead?.invariant).toBe('h');
});

test('earlier stages can hold after a crash, or once the budget of a failure is spent', () => {
  const credited = { outcomes: ['held', 'held', 'broken'], schedules: 5 };
  expect(judge(`n >= 100 ? n.no.such : ''`)).toMatchObject({ kind: 'crashed', ...credited });
  expect(judge(`n >= 100 ? 'a' : ''`, { suite: { eventsAfterFailure: 0 } })).toMatchObject(credited);
});

test('a later stage’s seeded schedules wait until the stages before it hold', () => {
  expect(judge(`n === 10 ? 'a' : ''`).schedules).toBe(6);
  expect(judge(`n === 100 ? 'a' : ''`).schedules).toBe(10);
});

test('the earlier stage decides between a crash and a broken rule', () => {
  expect(judge(`n === 100 ? n.no.such : n === 2 ? 'a' : ''`).lead?.invariant).toBe('a');
  expect(judge(`n === 100 ? 'a' : n === 2 ? n.no.such : ''`).kind).toBe('crashed');
  expect(judge(`n === 1 ? 'a' : n === 2 ? n.no.such : ''`).lead?.invariant).toBe('a');
});

test('shrinking never moves a counterexample to a later stage', () => {
  const plan = { smaller: (number: number) => (number === 20 ? [101, 11] : []) };
  expect(judge(`n > 10 ? 'a' : ''`, { plan }).lead?.counterexample.schedule).toMatchObject([{ number: 11 }]);
});

test('a finding can name a later stage than its schedule’s, and shrinking never moves to such a finding', () => {
  const staged = rules.map((rule) => ({
    ...rule,
    check(broken: string) {
      const found = rule.check(broken);
      return found && broken.endsWith('!') ? { ...found, stage: 'tens' } : found;
    },
  }));
  const plan = { rules: staged, smaller: (number: number) => (number === 2 ? [1] : []) };
  expect(judge(`n === 1 ? 'a!' : ''`, { plan }).outcomes).toEqual(['held', 'broken', 'not-reached']);
  expect(judge(`n === 2 ? 'a' : 'a!'`, { plan }).lead?.counterexample.schedule).toMatchObject([{ number: 2 }]);
});

const causeOf: Plan<number, string>['causeOf'] = (_, rule, findings) =>
  rule === 'h' && findings.has('b') ? { rule: 'b', finding: findings.get('b')! } : null;

test('a cause cites an event of the pictured execution', () => {
  expect(judge(`'abch'`, { plan: { causeOf } }).lead).toMatchObject({
    cause: { invariant: 'b', headline: 'Broke b', message: 'b at tick 1.', causes: [0] },
    counterexample: { violatedAt: 1, trace: { events: [{ at: 1 }, { at: 3 }] } },
  });
});

test('a rule that broke only in another execution is no cause', () => {
  const { lead } = judge(`n === 1 ? 'b' : 'h'`, { plan: { causeOf } });
  expect(lead?.invariant).toBe('h');
  expect(lead).not.toHaveProperty('cause');
});

test('a suite does not load if a stage names an unknown rule', () => {
  expect(() => judge(`''`, { last: { rules: ['z'] } })).toThrow('stage hundreds names rule z');
});

test('a verdict shrinks its first mistake to the end, and the others only briefly', () => {
  const plan = { directed: [99], smaller: (number: number) => [number - 1] };
  const { violations } = judge(`n >= 10 && n < 100 ? 'abh' : ''`, { plan });
  const shrunk = violations.map(({ invariant, counterexample }) => [invariant, counterexample.schedule[0]!.number]);
  expect(Object.fromEntries(shrunk)).toEqual({ h: 10, a: 93, b: 93 });
});

test('a later mistake gets a second try, however long its first took', () => {
  const plan: Changes['plan'] = {
    directed: [99],
    smaller: (number) => (number === 99 ? [5, 50] : []),
    play(number, _, log) {
      for (let event = 0; event < 2000; event++) log.event(number);
      return number === 99 || number === 50 ? 'ah' : '';
    },
  };
  const { violations } = judge(`''`, { plan });
  expect(violations.map(({ counterexample }) => counterexample.schedule[0]!.number)).toEqual([50, 50]);
});

/** Every schedule gives the same execution. */
const repeats = { keyOf: () => '', testFrom: () => ({ isRepeatedBy: () => true }) };

test('a directed schedule that would repeat an execution counts without being played', () => {
  const result = judge(`''`, { plan: { repeats } });
  expect(result).toMatchObject({ schedules: 10, events: 1 + 4, outcomes: ['held', 'held', 'held'] });
});

test('a repeated breach still breaks each stage in which it comes', () => {
  expect(judge(`'a'`, { plan: { repeats } })).toMatchObject({ events: 3, outcomes: judge(`'a'`).outcomes });
});
