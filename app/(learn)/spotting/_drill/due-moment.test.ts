import { expect, it } from 'vitest';
import { dueWords } from './due-moment.tsx';

const now = new Date('2026-11-23T19:00:00Z');
const said = (at: string, zone = 'UTC') => dueWords(new Date(at), now, zone);

it('a story that is due today shows its time', () => {
  expect(said('2026-11-23T19:10:00Z')).toBe('at 19:10');
});

it('a story that is due later shows its day, and the year if it differs', () => {
  expect(said('2026-11-26T08:00:00Z')).toBe('on Thursday 26 November');
  expect(said('2027-01-04T08:00:00Z')).toBe('on Monday 4 January 2027');
});

it('the due day follows the reader’s time zone', () => {
  expect(said('2026-11-23T23:30:00Z', 'Asia/Tokyo')).toBe('at 08:30');
  expect(said('2026-11-23T14:00:00Z', 'Asia/Tokyo')).toBe('on Monday 23 November');
});
