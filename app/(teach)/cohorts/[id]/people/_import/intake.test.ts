import { expect, it } from 'vitest';
import { readText } from '#server/cohorts/roster/reading/read-roster.ts';
import { exampleList } from './intake.tsx';
import { openSheet, reviewSheet } from './sheet.ts';

it('the example list on the page reads without problems', () => {
  const read = readText(exampleList);
  const review = read.kind === 'read' ? reviewSheet(openSheet(null, read.reading), []) : null;
  expect(review?.mend).toEqual([]);
  expect(review?.rows).toEqual([
    { row: 1, name: 'Ada Lovelace', email: 'ada@example.org' },
    { row: 2, name: 'Grace Hopper', email: 'grace@example.org' },
    { row: 3, name: '', email: 'alan@example.org' },
  ]);
});
