import { expect, test } from 'vitest';
import { dueWords } from './due-words.ts';

const dayMs = 86_400_000;
const inDays = (days: number) => dueWords(1e12 + days * dayMs, 1e12);

test('says in how many days something is due, and never scolds once it is', () => {
  expect([6, 5.5, 1, 0.01].map(inDays)).toEqual(['in 6 days', 'in 6 days', 'in 1 day', 'in 1 day']);
  expect([0, -3.5].map(inDays)).toEqual(['today', 'today']);
});
