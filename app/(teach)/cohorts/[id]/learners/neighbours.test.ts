import { expect, test } from 'vitest';
import { neighboursIn } from './neighbours.ts';

const list = ['a', 'b', 'c'].map((id) => ({ id, name: id.toUpperCase() }));
const around = (id: string) => {
  const { previous, next, place } = neighboursIn(list, id, (other) => `/${other}`);
  return [previous?.name, next?.name, place];
};

test('a learner has two neighbours, or one at either end of the list', () => {
  expect(around('b')).toEqual(['A', 'C', '2 of 3']);
  expect(around('a')).toEqual([undefined, 'B', '1 of 3']);
  expect(around('c')).toEqual(['B', undefined, '3 of 3']);
});

test('“next” leads to the first learner if the current one has left the list', () => {
  expect(around('x')).toEqual([undefined, 'A', '3 in the list']);
});
