import { expect, it } from 'vitest';
import { executionOf } from '#contract/verdict/execution.ts';
import type { Counterexample, Verdict, Violation } from '#contract/verdict/verdict.ts';
import { violationWithoutExecution } from '#contract/verdict/without-execution.ts';
import { executionFound, executionPath, firstExecution, shownOf, steerableIn } from './execution.ts';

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

it('finds every broken rule by its id, a bonus too', () => {
  expect(executionOf(failed, 'one-vote')).toMatchObject({ violation: { invariant: 'one-vote' } });
  expect(executionOf(passed, 'heals')).toMatchObject({ violation: { invariant: 'heals' } });
});

it('finds the execution of a crash, and a pass’s typical schedule', () => {
  expect(executionOf(crashed, 'crash')).toMatchObject({ kind: 'crash', error: 'TypeError' });
  expect(executionOf(passed, 'sample')).toEqual({ kind: 'sample', trace: sample });
});

it('finds nothing that the verdict has not', () => {
  expect(executionOf(failed, 'crash')).toBeNull();
  expect(executionOf(failed, 'sample')).toBeNull();
  expect(executionOf(crashed, 'one-vote')).toBeNull();
  expect(executionOf({ ...crashed, counterexample: undefined }, 'crash')).toBeNull();
});

it('opens the worst failure first, and nothing for a pass', () => {
  expect([failed, crashed, passed].map(firstExecution)).toEqual(['one-leader', 'crash', null]);
});

it('knows no break in a typical schedule', () => {
  expect(shownOf({ kind: 'sample', trace: sample })).toEqual({ trace: sample, causes: [] });
});

it('has an address for every name', () => {
  expect(executionPath('0193', 'one-leader')).toBe('/submissions/0193/executions/one-leader');
});

const unplayed = violationWithoutExecution({ invariant: 'short', message: 'Too long.', state: {} }, 1);
const played = { ...unplayed.counterexample, schedule: [{ kind: 'request' }] };

it('offers to take over a replay’s crash, if a browser can steer its kata and language', () => {
  const crash = executionFound({ kind: 'crashed', error: 'Error', counterexample: played })!;
  expect(steerableIn(crash, 'payments-on-redis', 'javascript')).toBe(played);
  expect(steerableIn(crash, 'raft-election', 'go')).toBeNull();
  expect(steerableIn(crash, 'election-on-etcd', 'typescript')).toBeNull();
});

it('offers to take over neither a static rule nor a typical schedule', () => {
  expect(steerableIn({ kind: 'violation', violation: unplayed }, 'idempotent-payments', 'typescript')).toBeNull();
  expect(steerableIn({ kind: 'sample', trace: played.trace }, 'raft-election', 'typescript')).toBeNull();
  expect(executionFound({ kind: 'broken', title: 'Short', violation: unplayed })).toBeNull();
});
