import { expect, it } from 'vitest';
import { dateWords } from './use-date-words.ts';

const due = { atMs: 0, wall: '2027-03-13T23:59', zone: 'America/New_York', cohort: 'Spring' };
const today = '2027-03-01T08:00';

it('a date appears in the reader’s time zone, and in the cohort’s if that differs', () => {
  const inTaipei = { wall: '2027-03-14T12:59', today };
  expect(dateWords(due, inTaipei)).toEqual({ when: 'Sun 14 Mar, 12:59', there: 'Sat 23:59 in New York' });
  const inHonolulu = { wall: '2027-03-13T18:59', today };
  expect(dateWords(due, inHonolulu)).toEqual({ when: 'Sat 13 Mar, 18:59', there: '23:59 in New York' });
  expect(dateWords(due, { wall: due.wall, today })).toEqual({ when: 'Sat 13 Mar, 23:59', there: null });
});

it('a near date reads as today, tomorrow or yesterday', () => {
  const on = (day: string) => dateWords(due, { wall: due.wall, today: `${day}T00:30` }).when;
  expect(['2027-03-12', '2027-03-13', '2027-03-14'].map(on)).toEqual([
    'tomorrow, 23:59',
    'today, 23:59',
    'yesterday, 23:59',
  ]);
});

it('a date names the cohort’s time zone until the reader’s is known', () => {
  expect(dateWords(due, null)).toEqual({ when: 'Sat 13 Mar, 23:59 in New York', there: null });
});
