import { expect, test } from 'vitest';
import { nearestFirst } from './nearest-first.ts';

const all = (['typescript', 'typescript', 'python', 'typescript', 'javascript'] as const).map((language) => ({
  language,
}));

test.each([
  ['python', ['python']],
  ['javascript', ['javascript', 'typescript', 'typescript']],
  ['go', ['typescript', 'typescript', 'python']],
] as const)('a learner who writes %s first sees %j, and can unfold the rest', (own, first) => {
  const { solutions, near } = nearestFirst(all, own);
  expect(solutions.slice(0, near).map(({ language }) => language)).toEqual(first);
  expect(solutions).toHaveLength(all.length);
});
