import { expect, it } from 'vitest';
import { askedBy, describeContract, describeTypes } from './type-state.ts';

it('the editor claims nothing before the language service has answered', () => {
  expect(describeTypes('typescript', { kind: 'starting' })).toBe('TypeScript starting');
  expect(describeContract('typescript', { kind: 'starting' })).toBeNull();
});

it('the editor’s status names the language and counts the problems', () => {
  expect(describeTypes('typescript', { kind: 'ready', problems: 0, contract: [] })).toBe(
    'TypeScript ready, 0 problems',
  );
  expect(describeTypes('javascript', { kind: 'ready', problems: 1, contract: [] })).toBe('JavaScript ready, 1 problem');
});

it('the editor says which exports are missing and which have the wrong type', () => {
  const contract = [
    { kind: 'missing', name: 'simulate' },
    { kind: 'missing', name: 'verify' },
    { kind: 'differs', name: 'Process', message: '' },
  ] as const;
  expect(describeContract('typescript', { kind: 'ready', problems: 0, contract })).toBe(
    'Contract: simulate and verify are not exported yet; Process has the wrong type.',
  );
  expect(describeContract('typescript', { kind: 'ready', problems: 3, contract: [] })).toBeNull();
});

it('the editor’s status uses Python’s terms for Python', () => {
  expect(describeTypes('python', { kind: 'syntax-only', problems: 2 })).toBe('Python syntax only, 2 problems');
  expect(
    describeContract('python', { kind: 'ready', problems: 0, contract: [{ kind: 'missing', name: 'Node' }] }),
  ).toBe('Contract: Node is not defined yet.');
});

it('an attempt at a part of a kata misses only that part’s names', () => {
  const contract = ['Process', 'simulate'].map((name) => ({ kind: 'missing' as const, name }));
  const state = askedBy('export class Process {}', { kind: 'ready', problems: 0, contract });
  expect(describeContract('typescript', state)).toBe('Contract: Process is not exported yet.');
});
