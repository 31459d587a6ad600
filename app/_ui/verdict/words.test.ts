import { describe, expect, it } from 'vitest';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { coverageLabel, explainEnding, headingOf, lineOf, seconds, summarisePassed } from './words.ts';

const common = {
  kata: 'logical-clocks',
  suite: '9f2c41a0b1c2',
  seed: 7301,
  schedules: 1000,
  events: 1284117,
  elapsedMs: 312,
  traceHash: '',
  coverage: {},
  invariants: 20,
};
const exhausted = (resource: 'time' | 'memory' | 'output', limit: number) =>
  ({ ...common, kind: 'exhausted', resource, limit }) satisfies Verdict;

describe('a verdict’s words', () => {
  it('every kind of verdict has its own heading', () => {
    const kinds: Verdict[] = [
      { ...common, kind: 'passed', bonus: [], bonusViolations: [], sample: { nodes: 1, events: [] } },
      { ...common, kind: 'failed', violations: [] },
      { ...common, kind: 'crashed', error: 'TypeError: x' },
      exhausted('time', 2000),
      exhausted('memory', 64),
      exhausted('output', 64),
      { ...common, kind: 'rejected', reason: 'syntax', message: 'expected “)”.' },
      { ...common, kind: 'internal-error', id: '7f3a' },
    ];
    expect(new Set(kinds.map(headingOf)).size).toBe(kinds.length);
  });

  it('an internal error says who can put it right', () => {
    const ours = { ...common, kind: 'internal-error', id: '7f3a' } as const;
    const own = { ...ours, kata: 'own-0123456789ab' };
    expect(explainEnding(ours)).toContain('ask the operator to run “regrade --apply”');
    expect(explainEnding(own)).toContain('ask your instructor to regrade');
    expect(explainEnding({ ...own, kataError: { message: '' } })).toMatch(
      /have been told.*judged once the kata is mended/,
    );
  });

  it('a verdict names an exceeded limit with its unit', () => {
    expect(explainEnding(exhausted('time', 2000))).toContain('2,000 ms');
    expect(explainEnding(exhausted('memory', 64))).toContain('64 MiB');
    expect(explainEnding(exhausted('output', 64))).toContain('64 KiB');
  });

  it('a verdict suggests an infinite loop only if one execution ran too long', () => {
    expect(explainEnding(exhausted('time', 5000))).toContain('infinite loop');
    expect(explainEnding(exhausted('time', 15_000))).toContain('heavy work');
  });

  it('a verdict shows any error as harmless text', () => {
    const ended = { ...common, kind: 'crashed', error: 'Error: \u001b[31m<b>\u202e' } as const;
    expect(explainEnding(ended)).toBe('Error: <b>⟨U+202E⟩');
  });

  it('a verdict points to a line only if it knows one', () => {
    expect(lineOf({ ...common, kind: 'crashed', error: 'x', line: 82 })).toEqual({ line: 82 });
    expect(lineOf({ ...common, kind: 'rejected', reason: 'syntax', message: 'x', line: 41, column: 18 })).toEqual({
      line: 41,
      column: 18,
    });
    expect(lineOf({ ...common, kind: 'crashed', error: 'x' })).toBeNull();
  });

  it('a pass says how many rules passed, in how many executions', () => {
    const passed = {
      ...common,
      kind: 'passed',
      bonus: [],
      bonusViolations: [],
      sample: { nodes: 1, events: [] },
    } as const;
    expect(summarisePassed({ ...passed, bonus: [], bonusViolations: [], sample: { nodes: 1, events: [] } })).toBe(
      '20 rules passed in 1,000 executions, 1,284,117 events.',
    );
    expect(seconds(common.elapsedMs)).toBe('0.31 s');
  });
});

it('a verdict shows a coverage key by its label, or as it is if it has none', () => {
  expect(coverageLabel('idempotent-payments', 'Charges asked for')).toBe('Charge calls');
  expect(coverageLabel('raft-election', 'Elections')).toBe('Elections');
});

it('a verdict with too many events names the call and its line, and no CPU time', () => {
  const tooManyEvents = { ceiling: 200_000, per: 'execution', call: 'get', line: 12 } as const;
  const verdict = { ...exhausted('time', 35_000), tooManyEvents };
  expect(headingOf(verdict)).toBe('Too many events');
  expect(explainEnding(verdict)).toBe(
    'Your code caused more than 200,000 events in one execution. The call to get at line 12 caused the most. Poll less often.',
  );
  expect(lineOf(verdict)).toEqual({ line: 12 });
});

it('a verdict whose records outgrew their budget names it, and blames no memory', () => {
  const verdict = { ...exhausted('output', 262_144), records: true as const };
  expect(headingOf(verdict)).toBe('Too much to record');
  expect(explainEnding(verdict)).toBe(
    'The judge has 256 MiB for an execution’s events, its timers and the messages that may still arrive. Your nodes needed more. Send fewer or shorter messages, such as only the entries that a peer lacks, or set fewer timers.',
  );
});
