import { expect, test } from 'vitest';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { compareVerdicts } from './same-verdicts.ts';

const event = { at: 0, node: 0, kind: 'send', state: {}, message: { id: 0, from: 0, to: 1 } };
const failed = ({ message = 'Node 0 voted twice.', events = [event], ...more }: Record<string, unknown> = {}) =>
  ({
    kind: 'failed',
    suite: 'aaaaaaaaaaaa',
    elapsedMs: 5,
    traceHash: '01',
    violations: [
      { invariant: 'one-vote', message, counterexample: { cited: [String(message).length], trace: { events } } },
    ],
    ...more,
  }) as unknown as Verdict;

test('a verdict is the same if only the suite and the time differ', () => {
  expect(compareVerdicts(failed(), failed({ suite: 'bbbbbbbbbbbb', elapsedMs: 9 }))).toBe('same');
});

test('a verdict with another message counts as reworded', () => {
  expect(compareVerdicts(failed(), failed({ message: 'Node 0 cast two votes.' }))).toBe('reworded');
});

test.each([
  ['another hash', { traceHash: '02' }],
  ['another kind', { kind: 'passed' }],
  ['another message in its trace', { events: [{ ...event, message: { id: 0, from: 0, to: 2 } }] }],
])('a verdict with %s is different', (_, change) => {
  expect(compareVerdicts(failed(), failed(change))).toBe('different');
});

test('two internal errors never count as the same verdict', () => {
  const broken = failed({ kind: 'internal-error' });
  expect(compareVerdicts(broken, broken)).toBe('different');
});
