import { expect, it } from 'vitest';
import { zoneClock } from './zone-clock.ts';

it('an exam’s times are in the cohort’s zone, and name the day unless it is today there', () => {
  const clock = zoneClock('Asia/Kolkata', Date.parse('2027-02-12T19:00Z'));
  const opensMs = Date.parse('2027-02-12T18:00Z');
  const closesMs = Date.parse('2027-02-12T18:35Z');
  expect(clock.time(closesMs)).toBe('00:05');
  expect(clock.time(opensMs)).toBe('Fri 12 Feb, 23:30');
  expect(clock.window({ opensMs, closesMs })).toBe('Fri 12 Feb, 23:30 to Sat 13 Feb, 00:05');
});
