import { describe, expect, it } from 'vitest';
import { momentOf, nextClockChange, oddHourOf, wallAt, wallDatesIn } from './moment-of.ts';

const newYork = 'America/New_York';
const utc = (text: string) => Date.parse(`${text}Z`);
const inTaipei = (ms: number) => wallAt(ms, 'Asia/Taipei');

describe('dates in New York', () => {
  it('a New York date is an hour earlier for a learner in Taipei once New York has summer time', () => {
    const dueOn = (day: string) => inTaipei(momentOf(`${day}T23:59`, newYork, 'due'));
    expect(dueOn('2027-03-13')).toBe('2027-03-14T12:59');
    expect(dueOn('2027-03-14')).toBe('2027-03-15T11:59');
    expect(dueOn('2027-11-06')).toBe('2027-11-07T11:59');
    expect(dueOn('2027-11-07')).toBe('2027-11-08T12:59');
  });

  it('a date in a skipped hour opens before the gap, and is due after it', () => {
    const skipped = '2027-03-14T02:30';
    expect(momentOf(skipped, newYork, 'opens')).toBe(utc('2027-03-14T06:30'));
    expect(momentOf(skipped, newYork, 'due')).toBe(utc('2027-03-14T07:30'));
    expect(oddHourOf(skipped, newYork, 'opens')).toEqual({ kind: 'skipped', shown: '2027-03-14T01:30' });
    expect(oddHourOf(skipped, newYork, 'due')).toEqual({ kind: 'skipped', shown: '2027-03-14T03:30' });
  });

  it('a date in a repeated hour opens the first time, and is due the second', () => {
    const twice = '2027-11-07T01:30';
    expect(momentOf(twice, newYork, 'opens')).toBe(utc('2027-11-07T05:30'));
    expect(momentOf(twice, newYork, 'due')).toBe(utc('2027-11-07T06:30'));
    expect(oddHourOf(twice, newYork, 'due')).toEqual({ kind: 'twice' });
    expect(oddHourOf('2027-11-07T23:59', newYork, 'due')).toBeNull();
  });
});

it('the site knows the next clock change, and which zones have none', () => {
  const january = utc('2027-01-20T00:00');
  expect(nextClockChange(january, newYork)).toEqual({ wall: '2027-03-14T03:00', direction: 'forward' });
  expect(nextClockChange(utc('2027-06-01T00:00'), newYork)).toEqual({ wall: '2027-11-07T01:00', direction: 'back' });
  expect(nextClockChange(january, 'Asia/Taipei')).toBeNull();
  expect(nextClockChange(january, 'UTC')).toBeNull();
});

it.each(['Europe/Berlin', 'Australia/Lord_Howe'])(
  'many dates in %s agree with single ones, across a clock change',
  (zone) => {
    const wallDate = wallDatesIn(zone);
    for (let ms = Date.parse('2026-10-01'); ms < Date.parse('2026-11-01'); ms += 7_654_321)
      expect(wallDate(ms)).toEqual(new Date(`${wallAt(ms, zone)}Z`));
  },
);
