import { expect, test } from 'vitest';
import { at, finding } from '../check/finding.ts';
import { defineRule } from './scenario/rule.ts';
import { scenario } from './scenario/scenario.ts';
import { defineSuite } from './suite.ts';
import { inProcessProgram } from './testing/in-process-program.ts';

const isRight = defineRule<boolean>({
  id: 'is-right',
  title: 'It is right',
  explanation: 'It is right.',
  source: 'this test',
  check: (right) => (right ? null : finding`Wrong ${at(0)}.`),
});

/** Judges a program with so many events in each schedule. Ten directed schedules are numbered, and seeded ones are -1. */
function judge(
  eventsIn: (schedule: number) => number,
  { ceiling = undefined as number | undefined, budgeted = true, schedules = 1_000, wrongIn = NaN, step = 1_000 } = {},
) {
  const suite = defineSuite({
    exports: {},
    ceiling,
    scenarios: [
      scenario<number, boolean>({
        id: 'polls',
        title: 'Polls',
        directed: Array.from({ length: 10 }, (_, index) => index),
        share: 1,
        seeded: () => -1,
        play(schedule, subject, log) {
          for (let left = eventsIn(schedule); left > 0; left--) {
            subject.census?.call(`poll ${schedule}`);
            log.event(0);
          }
          return schedule !== wrongIn;
        },
        rules: [isRight],
        smaller: (schedule) => (schedule > 0 ? [schedule + 1] : []),
        asData: (schedule) => [{ kind: 'polls', schedule }],
        trace: () => ({ nodes: 1, events: [{ at: 0, node: 0, kind: 'local', state: {} }] }),
      }),
    ],
    rules: [isRight],
    visible: () => ({ kind: 'ran', trace: { nodes: 1, events: [] }, complaints: [] }),
  });
  let earned = 0;
  const recordBytes: number[] = [];
  const records = { note: (bytes: number) => void recordBytes.push(bytes), hasBudget: false };
  const program = { ...inProcessProgram(''), records, earn: (events: number) => void (earned += events) };
  const session = suite.open(program, { seed: 1, schedules, budgeted });
  let explored = session.explore(step);
  while (!explored.finished) explored = session.explore(step);
  return { ...session.conclude(), earned, recordBytes };
}

test.each([
  [10, 1_000],
  [500, 500],
  [2_000, 210],
])('a program with %i events in each schedule plays %i schedules', (events, schedules) => {
  expect(judge(() => events)).toMatchObject({ kind: 'explored', violations: [], schedules });
});

test('a program plays the number of schedules that a request names, even past the budget and the ceiling', () => {
  const result = judge(() => 1_000, { budgeted: false, schedules: 300, ceiling: 210_000 });
  expect(result).toMatchObject({ kind: 'explored', schedules: 300, events: 300_000 });
});

test.each([1, 7, 1_000])('one event over the ceiling stops a program, with %i schedules at a time', (step) => {
  const eventsIn = (schedule: number) => (schedule === 4 ? 20 : 10);
  expect(judge(eventsIn, { ceiling: 2_110, step }).kind).toBe('explored');
  expect(judge(eventsIn, { ceiling: 2_109, step })).toMatchObject({
    schedules: 210,
    tooManyEvents: { ceiling: 2_109, per: 'verdict', call: 'poll 4' },
  });
});

test('a tenth of the ceiling ends an execution that would go on for ever', () => {
  expect(judge((schedule) => (schedule === 2 ? Infinity : 1), { ceiling: 5_000 })).toMatchObject({
    schedules: 3,
    tooManyEvents: { ceiling: 500, per: 'execution', call: 'poll 2' },
  });
});

test('a broken rule stays the verdict if a later or a shrunk schedule floods', () => {
  const result = judge((schedule) => (schedule === 2 ? Infinity : 1), { ceiling: 5_000, wrongIn: 1 });
  expect(result).toMatchObject({ kind: 'explored', violations: [{ invariant: 'is-right' }] });
});

test('events earn CPU time, also while the judge shrinks a counterexample', () => {
  expect(judge(() => 1_000, { schedules: 2 })).toMatchObject({ events: 2_000, earned: 2_000 });
  expect(judge(() => 1_000, { schedules: 2, wrongIn: 1 }).earned).toBeGreaterThan(2_000);
});

test('the sandbox hears how the records of each execution grow', () => {
  expect(judge(() => 2_000, { schedules: 2 }).recordBytes).toEqual([400_000, 800_000, 400_000, 800_000]);
});
