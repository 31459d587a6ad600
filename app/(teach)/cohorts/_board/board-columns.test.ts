import { expect, it } from 'vitest';
import { dayMs } from '#contract/time-units.ts';
import { arrivalRem, dueNext, isCrowded, widthRem } from './board-columns.ts';

const column = (title: string, day?: number) => ({
  title,
  due: day === undefined ? null : { wall: '', atMs: day * dayMs },
});

const weeks = [...Array.from({ length: 12 }, (_, week) => column(`Week ${week + 1}`, 7 * (week + 1))), column('Extra')];

it('a column widens for a long word or a long title, up to a limit', () => {
  const titles = ['Raft', 'Postmortems', 'An operation takes effect once and only once, '.repeat(2), 'W'.repeat(80)];
  expect(titles.map((title) => widthRem(column(title)))).toEqual([5.25, 7.25, 9, 12]);
});

it('five short titles need no scrolling, but six do, and so do three long words', () => {
  const five = ['Clocks', 'Raft', 'Payments', 'Postmortems', 'etcd'].map((title) => column(title));
  expect(isCrowded(five)).toBe(false);
  expect(isCrowded([...five, column('Redis')])).toBe(true);
  expect(isCrowded(Array.from({ length: 3 }, () => column('Nebenläufigkeitskontrolle')))).toBe(true);
});

it('an assignment is due next until its minute has passed', () => {
  expect(dueNext(weeks, 14 * dayMs + 59_999)).toEqual([weeks[1]]);
  expect(dueNext(weeks, 14 * dayMs + 60_000)).toEqual([weeks[2]]);
  expect(dueNext(weeks, 100 * dayMs)).toEqual([]);
});

it('all that are due at one time are due next, even after an exam that is still open', () => {
  const columns = [column('Take-home exam', 9), column('Code', 5), column('Essay', 5)];
  expect(dueNext(columns, 0)).toEqual(columns.slice(1));
});

it('the board opens at what is due next, behind the weeks before it', () => {
  expect(arrivalRem(weeks, 0)).toEqual({ phone: 0, wide: 0 });
  expect(arrivalRem(weeks, 45 * dayMs)).toEqual({ phone: 6 * 5.25, wide: 2 * 5.25 });
});

it('after the term the board opens at its end, and without dates at its start', () => {
  expect(arrivalRem(weeks, 100 * dayMs).phone).toBe(11 * 5.25);
  expect(arrivalRem([column('Clocks'), column('Raft')], 0)).toEqual({ phone: 0, wide: 0 });
});
