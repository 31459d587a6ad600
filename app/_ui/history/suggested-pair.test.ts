import { expect, test } from 'vitest';
import { suggestedPair } from './suggested-pair.ts';

/** d: a draft; f and p: a submission that failed or passed. */
const pairOf = (ids: string) =>
  suggestedPair(
    ids.split(' ').map((id) => ({
      id,
      glyph: id.startsWith('d')
        ? { kind: 'draft' }
        : { kind: 'submission', outcome: id.startsWith('p') ? 'passed' : 'failed' },
    })),
  ).join(' ');

test('the timeline suggests comparing the first pass with the failure before it', () => {
  expect(pairOf('d1 f1 d2 f2 d3 p3 d4 f4 d5 p5')).toBe('f2 p3');
});

test('the timeline suggests the last two submissions if no pass follows a failure', () => {
  expect(pairOf('d1 f1 d2 f2 d3 f3')).toBe('f2 f3');
  expect(pairOf('d1 p1 d2 f2')).toBe('p1 f2');
});

test('a lone submission is not compared with the draft that was saved with it', () => {
  expect(pairOf('d1 d2 d3 p1')).toBe('d1 p1');
});

test('before any submission, the last two drafts are compared', () => {
  expect(pairOf('d1 d2 d3')).toBe('d2 d3');
});
