import { expect, test } from 'vitest';
import { neighboursIn } from './select-neighbours.ts';

const list = ['a', 'b', 'c'].map((id) => ({ id, name: id.toUpperCase() }));
const around = (id: string) => {
  const { previous, next, place } = neighboursIn(list, id);
  return [previous?.name, next?.name, place];
};

test('a learner stands between two others, and at an end beside one', () => {
  expect(around('b')).toEqual(['A', 'C', '2 of 3']);
  expect(around('a')).toEqual([undefined, 'B', '1 of 3']);
  expect(around('c')).toEqual(['B', undefined, '3 of 3']);
});

test('somebody who is in the list no more is followed by its first', () => {
  expect(around('x')).toEqual([undefined, 'A', '3 in the list']);
});
