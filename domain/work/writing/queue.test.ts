import { expect, it } from 'vitest';
import { previousEntry } from './queue.ts';

const queue = ['a', 'b', 'c'];

it('the queue wraps around, and leads a text outside it to its first', () => {
  expect(['b', 'a', 'z'].map((id) => previousEntry(queue, id))).toEqual(['a', 'c', 'a']);
});

it('a queue without another text has no previous one', () => {
  expect([previousEntry(['a'], 'a'), previousEntry([], 'a')]).toEqual([null, null]);
});
