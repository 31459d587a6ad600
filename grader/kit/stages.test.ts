import { describe, expect, test } from 'vitest';
import type { SessionResult } from '#contract/judge/judge-session.ts';
import { at, finding } from '../check/finding.ts';
import { defineRule } from './scenario/rule.ts';
import { scenario } from './scenario/scenario.ts';
import type { Stage } from './stages.ts';
import { defineSuite, type SuiteDefinition } from './suite.ts';
import { inProcessProgram } from './testing/in-process-program.ts';
import type { Subject } from './world/subject.ts';

const trace = { nodes: 1, events: [{ at: 0, node: 0, kind: 'local' as const, state: {} }] };

/** One rule, which serves both stages. */
const isRight = defineRule<boolean>({
  id: 'is-right',
  title: 'Is right',
  explanation: 'Is right',
  source: 'this test',
  check: (right) => (right ? null : finding`Wrong ${at(0)}.`),
});

const ask = (subject: Subject, name: string, number: number) =>
  subject.call(name, () => (subject.load()[name] as (number: number) => unknown)(number));

function stageOf(name: string, factor: number): Stage {
  const multiplies = scenario<number, boolean>({
    id: name,
    title: name,
    directed: [1, 2],
    share: 1,
    seeded: (random) => random.below(100),
    play(number, subject, log) {
      log.event(number);
      log.reached(name);
      return ask(subject, name, number) === factor * number;
    },
    rules: [isRight],
    smaller: () => [],
    asData: (number) => [{ kind: name, number }],
    trace: () => trace,
  });
  const started = (subject: Subject) => ask(subject, name, 1) !== 'not written yet';
  return { id: name, title: `\`${name}\``, scenarios: [multiplies], started };
}

const twice = stageOf('twice', 2);
const thrice = stageOf('thrice', 3);

const suiteOf = (more: Partial<SuiteDefinition> = {}) =>
  defineSuite({
    exports: { twice: 'function', thrice: 'function' },
    scenarios: [...twice.scenarios!, ...thrice.scenarios!],
    rules: [isRight],
    stages: [twice, thrice],
    visible: (subject, _, started) =>
      started('twice') ? { kind: 'ran', trace, complaints: [String(ask(subject, 'twice', 4))] } : null,
    ...more,
  });

const unwritten = `return 'not written yet'`;
const programOf = (first: string, second: string) =>
  inProcessProgram(`export function twice(n) { ${first} }\nexport function thrice(n) { ${second} }`);

function judge(first: string, second: string, more?: Partial<SuiteDefinition>): SessionResult {
  const session = suiteOf(more).open(programOf(first, second), { seed: 1, schedules: 100 });
  session.explore(Infinity);
  return session.conclude();
}

const outcomes = ({ stages }: Pick<SessionResult, 'stages'>) => stages?.map(({ outcome }) => outcome);

test('a right program holds every stage, with the trace that it has without stages', () => {
  const result = judge('return 2 * n', 'return 3 * n');
  expect(outcomes(result)).toEqual(['held', 'held']);
  expect({ ...result, stages: undefined }).toEqual(judge('return 2 * n', 'return 3 * n', { stages: [] }));
});

describe('a stage that is not started', () => {
  test('the judge skips an unstarted stage, and the other gets its usual schedules', () => {
    const result = judge(unwritten, 'return 3 * n');
    const { thrice: all } = judge('return 2 * n', 'return 3 * n').coverage;
    expect(result).toMatchObject({ kind: 'crashed', error: '`twice` is not started.', unfinished: true });
    expect(result.schedules).toBe(all);
    expect(result.coverage).toEqual({ thrice: all });
    expect(outcomes(result)).toEqual(['not-started', 'held']);
  });

  test('an unfinished program gets a “not-started” violation if its suite must report a failure', () => {
    expect(judge(unwritten, unwritten, { unfinishedAs: 'failed' })).toMatchObject({
      kind: 'explored',
      unfinished: true,
      schedules: 0,
      violations: [{ invariant: 'not-started', bonus: false, message: '`twice` and `thrice` are not started.' }],
      rules: [{ id: 'is-right', outcome: 'not-reached' }],
    });
  });

  test.each([
    ['a failure', 'return n < 90 ? 3 * n : 0', { kind: 'explored', violations: [{ invariant: 'is-right' }] }],
    ['a crash', 'throw new Error("no")', { kind: 'crashed', error: 'Error: no' }],
  ])('the verdict reports %s in a started stage instead of calling the program unfinished', (_, second, expected) => {
    const result = judge(unwritten, second);
    expect(result).toMatchObject(expected);
    expect(result.unfinished).toBeUndefined();
    expect(outcomes(result)).toEqual(['not-started', 'broken']);
  });

  test('a half-written stage names only its missing part', () => {
    const more = { stages: [{ ...twice, started: () => ({ missing: '`half`' }) }, thrice] };
    const unfinished = { error: '`half` is not started.', stages: [{ id: 'twice', title: '`half`' }, {}] };
    expect(judge(unwritten, 'return 3 * n', more)).toMatchObject(unfinished);
    expect(suiteOf(more).run(programOf(unwritten, 'return 3 * n'), { seed: 1 })).toMatchObject(unfinished);
  });

  test('the judge skips a stage that needs an unstarted one', () => {
    const result = judge(unwritten, 'return 0', { stages: [twice, { ...thrice, needs: ['twice'] }] });
    expect(result).toMatchObject({ unfinished: true, schedules: 0 });
    expect(outcomes(result)).toEqual(['not-started', 'not-reached']);
  });
});

test('a crash while the judge probes for started stages leaves later stages not reached', () => {
  expect(outcomes(judge('throw new Error("no")', 'return 3 * n'))).toEqual(['broken', 'not-reached']);
});

test('a run says which stages are started, and is unfinished only if it has nothing to show', () => {
  const run = (first: string, second: string) => suiteOf().run(programOf(first, second), { seed: 1 });
  expect(run('return 2 * n', unwritten)).toMatchObject({ kind: 'ran', complaints: ['8'] });
  expect(outcomes(run('return 2 * n', unwritten))).toEqual(['started', 'not-started']);
  expect(run(unwritten, 'return 0')).toMatchObject({ kind: 'crashed', unfinished: true });
  expect(run('throw new Error("no")', unwritten)).not.toHaveProperty('unfinished');
});

test('static checks get the suite’s evidence despite an unstarted stage, unless the program throws', () => {
  function* evidence(subject: Subject) {
    yield* [];
    return { six: String(ask(subject, 'twice', 3)) };
  }
  const more = { evidence, unfinishedAs: 'failed' } as const;
  expect(judge('return 2 * n', unwritten, more).texts).toEqual({ six: '6' });
  expect(judge('if (n === 1) return "not written yet"; throw 1', unwritten, more).texts).toBeUndefined();
});

test('a suite does not load if a scenario has no stage', () => {
  expect(() => suiteOf({ stages: [twice] })).toThrow('scenario thrice belongs to no stage');
});
