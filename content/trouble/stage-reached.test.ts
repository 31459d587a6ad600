import { expect, it } from 'vitest';
import type { StageResult } from '#contract/verdict/verdict.ts';
import { stageReached } from './stage-reached.ts';
import type { Try } from './stuck.ts';

type Outcomes = Record<string, StageResult['outcome']>;

const today = ['one', 'retries', 'handler', 'table'].map((id) => ({ id }));
const ended = (outcome: Try['outcome']): Try => ({ outcome, rules: [] });
const tried = (outcomes: Outcomes): Try => ({
  ...ended('failed'),
  stages: Object.entries(outcomes).map(([id, outcome]) => ({ id, outcome })),
});
const atRetries = tried({ one: 'held', retries: 'broken', handler: 'broken', table: 'held' });
const reached = (...tries: Try[]) => stageReached(tries, today);

it.for<[string, Outcomes, number | null]>([
  ['a starter at the first stage', { one: 'not-reached', retries: 'not-reached', handler: 'not-started' }, 0],
  ['a program at a stage that it skipped', { one: 'held', retries: 'not-started', handler: 'broken' }, 1],
  ['a crash at its own stage, if it cut an earlier one short', { one: 'not-reached', retries: 'broken' }, 1],
  ['an older starter at the first stage', { handler: 'not-started', table: 'held' }, 0],
  ['an older right handler after all its pieces', { handler: 'held', table: 'not-started' }, 3],
  ['an older wrong table at the table', { handler: 'held', table: 'broken' }, 3],
  ['an older wrong handler at no stage', { handler: 'broken', table: 'not-started' }, null],
  ['a verdict with only unknown stages at no stage', { gone: 'broken' }, null],
])('the board places %s', ([, outcomes, index]) => {
  expect(reached(tried(outcomes))).toBe(index);
});

it('a learner’s stage follows their latest verdict that passed or has stages', () => {
  expect(reached(ended('failed'))).toBeNull();
  expect(reached(ended('passed'), atRetries, ended('rejected'))).toBe(1);
  expect(reached(atRetries, ended('passed'), ended('exhausted'))).toBe('passed');
  expect(reached(tried({ handler: 'not-started' }), tried({ handler: 'broken' }))).toBeNull();
});

it('a try of a part neither passes the kata nor moves a learner back', () => {
  const failed: Try = { ...tried({ one: 'broken' }), isPart: true };
  const passed: Try = { ...tried({ one: 'held' }), outcome: 'passed', isPart: true };
  expect(reached(failed)).toBe(0);
  expect(reached(failed, passed)).toBe(1);
  expect(reached(atRetries, failed)).toBe(1);
  expect(reached(ended('passed'), failed)).toBe('passed');
});
