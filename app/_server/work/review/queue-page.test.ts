import { expect, test } from 'vitest';
import { neighboursOf } from './queue-page.ts';

const queue = ['a', 'b', 'c'];

test('next and previous wrap around the queue', () => {
  expect(neighboursOf(queue, 'b')).toEqual({ next: 'c', previous: 'a' });
  expect(neighboursOf(queue, 'c')).toEqual({ next: 'a', previous: 'b' });
});

test('a writing outside the queue leads to the oldest entry', () => {
  expect(neighboursOf(queue, 'z')).toEqual({ next: 'a', previous: 'a' });
});

test('the queue’s only entry has no neighbours', () => {
  expect(neighboursOf(['a'], 'a')).toEqual({ next: null, previous: null });
  expect(neighboursOf([], 'a')).toEqual({ next: null, previous: null });
});
