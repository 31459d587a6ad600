import { expect, test } from 'vitest';
import { landingOf } from './landing.ts';

const teaches = (id: string, archived = false) => ({ id, role: 'instructor', archived }) as const;
const learns = (id: string, archived = false) => ({ id, role: 'learner', archived }) as const;

test('an instructor lands on their open cohort, or on the list if they have several', () => {
  expect(landingOf([teaches('spring', true), teaches('autumn')])).toBe('/cohorts/autumn');
  expect(landingOf([teaches('day'), teaches('evening')])).toBe('/cohorts');
});

test('a learner stays with the katas, and so does an instructor whose cohorts are all archived', () => {
  expect(landingOf([])).toBeNull();
  expect(landingOf([learns('autumn')])).toBeNull();
  expect(landingOf([teaches('spring', true)])).toBeNull();
});

test('an assistant who also takes a course stays with the katas until that course is archived', () => {
  expect(landingOf([teaches('first-year'), learns('masters')])).toBeNull();
  expect(landingOf([teaches('first-year'), learns('masters', true)])).toBe('/cohorts/first-year');
});
