import { expect, test } from 'vitest';
import { layoutTries, type LearnerDot, triesChart, triesInWords } from './tries-layout.ts';

const learners = (...tries: number[]): LearnerDot[] =>
  tries.map((each) => ({ tries: Math.abs(each), mended: each > 0 }));

test('each learner has a dot above their number of tries, lowest if they fixed the bug', () => {
  const { dots, columns, medianX } = layoutTries(learners(-1, 1, 1, 3), 1);
  expect(columns.map(({ text }) => text)).toEqual(['1', '2', '3', '4', '5']);
  expect(medianX).toBe(columns[0]!.x);
  const first = dots.filter(({ x }) => x === columns[0]!.x).toSorted((a, b) => b.y - a.y);
  expect(first.map(({ mended }) => mended)).toEqual([true, true, false]);
  expect(dots.filter(({ x }) => x === columns[2]!.x)).toHaveLength(1);
});

test('a median between two columns stands between them', () => {
  const { columns, medianX } = layoutTries(learners(1, 2), 1.5);
  expect(medianX).toBeCloseTo((columns[0]!.x + columns[1]!.x) / 2, 0);
});

test('learners who needed far more tries than others share the last column, which says so', () => {
  const { columns, dots } = layoutTries(learners(1, 10, 37), 10);
  expect(columns.at(-1)!.text).toBe('10+');
  expect(dots.filter(({ x }) => x === columns.at(-1)!.x)).toHaveLength(2);
});

test('600 learners each get their own dot inside the chart', () => {
  const { dots, radius } = layoutTries(
    learners(...Array.from({ length: 600 }, (_, index) => 1 + (index % 7) * (index % 3))),
    2,
  );
  expect(dots).toHaveLength(600);
  expect(new Set(dots.map(({ x, y }) => `${x} ${y}`)).size).toBe(600);
  for (const { x, y } of dots) {
    expect(x - radius).toBeGreaterThanOrEqual(0);
    expect(x + radius).toBeLessThanOrEqual(triesChart.width);
    expect(y - radius).toBeGreaterThanOrEqual(0);
  }
});

test('the chart has a text alternative with the same figures', () => {
  expect(triesInWords(learners(1, 1, 4, -3))).toBe(
    'Fixed after 1 try by 2 learners, after 4 tries by 1 learner. Not fixed after 3 tries by 1 learner.',
  );
});
