import { expect, it } from 'vitest';
import { titledExam } from './exam-words.ts';

it.each([
  [null, false, 'Exam'],
  ['Exam', false, 'Exam'],
  ['Exam 2', true, 'Exam 2 resit'],
  ['Examples', false, 'Exam “Examples”'],
  ['Midterm', true, 'Exam resit “Midterm”'],
])('an exam’s name says “Exam” once: %s', (label, isResit, name) => {
  // The marks that isolate a title's direction are invisible.
  expect(titledExam(label, isResit).replaceAll(/\p{Cf}/gu, '')).toBe(name);
});
