import { expect, test } from 'vitest';
import { closeAfter, minutesBetween, shortWindowWords } from './window-length.ts';

const zone = 'America/New_York';

test('a window loses an hour when the clocks go forward, and gains one when they go back', () => {
  expect(minutesBetween('2027-03-14T01:00', '2027-03-14T03:15', zone)).toBe(75);
  expect(minutesBetween('2027-11-07T00:30', '2027-11-07T02:30', zone)).toBe(180);
  expect(shortWindowWords('2027-03-14T01:00', '2027-03-14T03:15', 120, zone)).toContain('only 75 minutes');
});

test('a suggested close leaves the whole time across a clock change', () => {
  expect(closeAfter('2027-03-14T01:00', 135, zone)).toBe('2027-03-14T04:15');
  expect(closeAfter('2027-11-07T00:30', 180, zone)).toBe('2027-11-07T02:30');
});

test('a half-typed date has no length and no close', () => {
  expect(minutesBetween('2027-03-14T', '2027-03-14T03:15', zone)).toBeNaN();
  expect(closeAfter('2027-02-30T09:00', 60, zone)).toBe('');
});
