import { expect, test } from 'vitest';
import { byDate, idsByDate } from './date-order.ts';

type Days = Partial<Record<'opens' | 'due' | 'closes', number>>;

const inMay = (day?: number): string | null => (day === undefined ? null : `2027-05-${day}T12:00`);

const homework = (title: string, { opens, due, closes }: Days = {}) => ({
  id: title,
  title,
  supervised: false,
  opens: inMay(opens),
  due: inMay(due),
  closes: inMay(closes),
});

const exam = (title: string, opens: number, closes: number) => ({
  ...homework(title, { opens, closes }),
  supervised: true,
});

const sorted = (...all: ReturnType<typeof homework>[]): string[] => all.toSorted(byDate).map(({ title }) => title);

test('homework goes by its due time, its close or its opening, and an exam by its opening', () => {
  expect(
    sorted(
      homework('opens', { opens: 15 }),
      homework('closes', { opens: 10, closes: 14 }),
      exam('exam', 13, 20),
      homework('due', { opens: 11, due: 12, closes: 30 }),
    ),
  ).toEqual(['due', 'exam', 'closes', 'opens']);
});

test('assignments without a date come last, and keep their order', () => {
  expect(sorted(homework('Z'), homework('dated', { due: 30 }), homework('A'))).toEqual(['dated', 'Z', 'A']);
});

test('among equal dates, an exam’s place does not depend on where its kata stands', () => {
  const one = homework('Z', { due: 12 });
  const other = homework('A', { due: 12 });
  const second = exam('Exam 2', 12, 13);
  const tenth = exam('Exam 10', 12, 13);
  const expected = ['Z', 'A', 'Exam 2', 'Exam 10'];
  expect(sorted(tenth, one, second, other)).toEqual(expected);
  expect(sorted(second, one, other, tenth)).toEqual(expected);
});

test('ids follow their assignments, and a removed one comes last', () => {
  const assignments = [exam('final', 20, 21), exam('midterm', 10, 11)];
  expect(['removed', 'final', 'midterm'].toSorted(idsByDate({ assignments }))).toEqual(['midterm', 'final', 'removed']);
});
