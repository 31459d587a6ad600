import { expect, it } from 'vitest';
import { matching } from './groups.ts';

it('a search ignores accents and the order of words, and keeps to the chosen section', () => {
  const people = [
    { name: 'Eva Novák', section: 'Lab 1' },
    { name: 'Jan Novák', section: 'Lab 10' },
  ];
  expect(matching(people, { section: '', find: 'novak JAN' })).toEqual([people[1]]);
  expect(matching(people, { section: 'Lab 1', find: 'novak' })).toEqual([people[0]]);
});
