import { expect, it } from 'vitest';
import { previousOf } from './queue-page.ts';

const queue = ['a', 'b', 'c'];

it('the queue wraps around, and leads a text outside it to its first', () => {
  expect(['b', 'a', 'z'].map((id) => previousOf(queue, id))).toEqual(['a', 'c', 'a']);
});

it('a queue without another text has no previous one', () => {
  expect([previousOf(['a'], 'a'), previousOf([], 'a')]).toEqual([null, null]);
});
