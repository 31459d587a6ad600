import { expect, it } from 'vitest';
import { executionOf, firstExecution } from '#contract/verdict/execution.ts';
import type { Counterexample, Verdict, Violation } from '#contract/verdict/verdict.ts';
import { violationWithoutExecution } from '#contract/verdict/violations.ts';
import { executionPath, shownOf, steerableIn } from './execution.ts';

const provenance = {
  kata: 'raft-election',
  suite: '',
  seed: 1,
  schedules: 1,
  events: 1,
  elapsedMs: 1,
  traceHash: '',
  coverage: {},
  invariants: 1,
};
const counterexample: Counterexample = {
  seed: 1,
  schedule: [],
  violatedAt: 0,
  causes: [0],
  shrunkFrom: 1,
  trace: { nodes: 1, events: [{ at: 0, node: 0, kind: 'start', state: {} }] },
};
const broken = (invariant: string, bonus = false): Violation => ({ invariant, bonus, message: '', counterexample });
const failed: Verdict = { ...provenance, kind: 'failed', violations: [broken('one-leader'), broken('one-vote')] };
const crashed: Verdict = { ...provenance, kind: 'crashed', error: 'TypeError', counterexample };
const sample = { nodes: 2, events: [] };
const passed: Verdict = { ...provenance, kind: 'passed', bonus: [], bonusViolations: [broken('heals', true)], sample };

it('the viewer finds every broken rule’s counterexample by its id, even a bonus’s', () => {
  expect(executionOf(failed, 'one-vote')).toMatchObject({ violation: { invariant: 'one-vote' } });
  expect(executionOf(passed, 'heals')).toMatchObject({ violation: { invariant: 'heals' } });
});

it('the viewer finds a crash’s execution, and a pass’s typical schedule', () => {
  expect(executionOf(crashed, 'crash')).toMatchObject({ kind: 'crash', error: 'TypeError' });
  expect(executionOf(passed, 'sample')).toEqual({ kind: 'sample', trace: sample });
});

it('the viewer finds no execution that the verdict lacks', () => {
  expect(executionOf(failed, 'crash')).toBeNull();
  expect(executionOf(failed, 'sample')).toBeNull();
  expect(executionOf(crashed, 'one-vote')).toBeNull();
  expect(executionOf({ ...crashed, counterexample: undefined }, 'crash')).toBeNull();
});

it('the viewer opens the worst failure first, and nothing for a pass', () => {
  expect([failed, crashed, passed].map(firstExecution)).toEqual(['one-leader', 'crash', null]);
});

it('a typical schedule has no violation', () => {
  expect(shownOf({ kind: 'sample', trace: sample })).toEqual({ trace: sample, causes: [] });
});

it('an execution’s address names its submission and its rule', () => {
  expect(executionPath('0193', 'one-leader')).toBe('/submissions/0193/executions/one-leader');
});

const unplayed = violationWithoutExecution({ invariant: 'short', message: 'Too long.', state: {} }, 1);
const played = { ...unplayed.counterexample, schedule: [{ kind: 'request' }] };

it('a learner can take over a replay’s crash if a browser can steer its language', () => {
  const crash = { kind: 'crash', error: 'Error', counterexample: played } as const;
  expect(steerableIn(crash, 'javascript')).toBe(played);
  expect(steerableIn(crash, 'go')).toBeNull();
});

it('a learner cannot take over a typical schedule, or a violation without an execution', () => {
  expect(steerableIn({ kind: 'violation', violation: unplayed }, 'typescript')).toBeNull();
  expect(steerableIn({ kind: 'sample', trace: played.trace }, 'typescript')).toBeNull();
});
