import { expect, test } from 'vitest';
import { suggestedPair, inTimeOrder, mark } from './compared-pair.ts';

test('a reader can mark two versions at a time, and unmark either', () => {
  expect(mark([], 'a')).toEqual(['a']);
  expect(mark(['a'], 'b')).toEqual(['a', 'b']);
  expect(mark(['a', 'b'], 'c')).toEqual(['b', 'c']);
  expect(mark(['a', 'b'], 'a')).toEqual(['b']);
});

test('a comparison puts the older version on the left', () => {
  expect(inTimeOrder(['c', 'a'], ['a', 'b', 'c'])).toEqual(['a', 'c']);
});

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
