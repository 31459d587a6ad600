import { expect, it } from 'vitest';
import { roleWords } from './role-words.ts';

const instructor = { role: 'instructor' } as const;
const learner = { role: 'learner' } as const;

it.each([
  ['Learner', false, []],
  ['Learner', false, [learner, learner]],
  ['Instructor', false, [instructor]],
  ['Instructor, learner', false, [learner, instructor]],
  ['Operator', true, []],
  ['Operator, instructor', true, [instructor]],
])('a person’s cohorts give them the title %s', (words, operator, memberships) => {
  expect(roleWords({ operator, memberships })).toBe(words);
});
