import { expect, test } from 'vitest';
import { lossWords } from './choice-form.tsx';

const rows = (...ticks: boolean[]) => ticks.map((ticked, analysedBy) => ({ ticked, analysedBy }));

test('unticking warns only if an analysis would lose its points', () => {
  expect(lossWords(rows(true, true, true), rows(false, true, true), 0)).toBeNull();
  expect(lossWords(rows(true, true, true), rows(true, false, false), 0)).toBe(
    'If you save, learners get no points for 3 analyses of the incidents that you unticked.',
  );
});

test('the first untick warns that analyses of other cohorts’ incidents lose their points', () => {
  expect(lossWords(rows(true, true, true), rows(false, true, true), 1)).toContain('1 analysis of other cohorts’');
  expect(lossWords(rows(true, true, false), rows(false, true, false), 1)).toBeNull();
});
