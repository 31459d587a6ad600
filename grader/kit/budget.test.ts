/** A suite whose budget, and not a number of schedules, ends a pass. */
import { expect, test } from 'vitest';
import type { Explored } from '#contract/judge/judge-session.ts';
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

/** Has ten directed schedules. Even ones belong to the first stage, and odd ones to the second. */
function open(events: number, isWrong: (schedule: number) => boolean, options: object = {}) {
  let drawn = 10;
  const polls = scenario<number, boolean>({
    id: 'polls',
    title: 'Polls',
    directed: Array.from({ length: 10 }, (_, index) => index),
    share: 1,
    seeded: () => drawn++,
    play(schedule, _subject, log) {
      for (let left = events; left > 0; left--) log.event(0);
      return !isWrong(schedule);
    },
    rules: [isRight],
    smaller: () => [],
    asData: (schedule) => [{ kind: 'polls', schedule }],
    trace: () => ({ nodes: 1, events: [{ at: 0, node: 0, kind: 'local', state: {} }] }),
  });
  const suite = defineSuite({
    exports: {},
    isSeededOnly: true,
    budget: { events: 300_000, perExecution: 50 },
    eventsAfterFailure: 20_000,
    scenarios: [polls],
    stages: ['even', 'odd'].map((id, index) => ({
      id,
      title: id,
      scenarios: [polls],
      brings: (schedule: number) => schedule % 2 === index,
    })),
    rules: [isRight],
    visible: () => ({ kind: 'ran', trace: { nodes: 1, events: [] }, complaints: [] }),
  });
  return suite.open(inProcessProgram(''), { seed: 1, schedules: 6_000, budgeted: true, ...options });
}

function progressOf(session: ReturnType<typeof open>, step = 5): Explored[] {
  const reports = [session.explore(step)];
  while (!reports.at(-1)!.finished) reports.push(session.explore(step));
  return reports;
}

const never = (): boolean => false;

test.each([
  [0, 6_000],
  [50, 3_000],
  [950, 300],
  [5_000, 210],
])('a right program with %i events in each execution plays %i, as planned from the start', (events, schedules) => {
  const reports = progressOf(open(events, never));
  expect(reports.at(-1)!.schedules).toBe(schedules);
  expect(new Set(reports.map(({ planned }) => planned))).toEqual(new Set([schedules]));
});

test('a request’s number of schedules replaces the budget', () => {
  const last = progressOf(open(950, never, { schedules: 400, budgeted: false })).at(-1)!;
  expect(last).toMatchObject({ schedules: 400, planned: undefined });
});

test('a count plays the schedules of a pass, whatever they break, and stops once it has enough hits', () => {
  const isWrong = (schedule: number): boolean => schedule % 100 === 99;
  expect(progressOf(open(50, isWrong, { hitsMax: 50 })).at(-1)).toMatchObject({ hits: 30, schedules: 3_000 });
  expect(progressOf(open(50, isWrong, { hitsMax: 5 })).at(-1)).toMatchObject({
    hits: 5,
    schedules: 500,
    planned: 3_000,
  });
});

test.each([
  ['in the first stage', 10, 0, 500],
  ['in a later stage', 10, 1, 500],
  ['of a costly program', 950, 1, 150],
  ['that comes late', 50, 2_001, 2_002],
])('a failure %s does not cost the whole budget', (_, events, wrongIn, schedules) => {
  for (const step of [1, 1_000]) {
    const session = open(events, (schedule) => schedule === wrongIn);
    expect(progressOf(session, step).at(-1)).toMatchObject({ broken: 1, schedules });
  }
});
