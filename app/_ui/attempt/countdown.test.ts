import { expect, test } from 'vitest';
import { minuteMs } from '#contract/time-units.ts';
import {
  announcement,
  betterClock,
  clockFrom,
  countdownAt,
  driftMs,
  saidAfter,
  serverNow,
  sleptAfter,
  spokenText,
  timerText,
  untilNextSecond,
} from './countdown.ts';

const deadline = Date.UTC(2026, 10, 23, 19, 0);
const at = (leftMs: number) => countdownAt(deadline, 60 * minuteMs, deadline - leftMs);

test('the server’s time advances by the monotonic clock, not by the system time', () => {
  const clock = clockFrom(deadline, 5_000, 5_040);
  expect(serverNow(clock, 5_020)).toBe(deadline);
  expect(serverNow(clock, 65_020)).toBe(deadline + minuteMs);
  expect(clock.uncertaintyMs).toBe(20);
});

test('the timer rounds the time left up to a second, and counts up in overtime', () => {
  expect(timerText(at(38 * minuteMs + 11_001))).toBe('38:12');
  expect(timerText(at(60 * minuteMs))).toBe('60:00');
  expect(timerText(at(1))).toBe('0:01');
  expect(timerText(at(0))).toBe('+0:00');
  expect(timerText(at(-3 * minuteMs - 24_900))).toBe('+3:24');
});

test('the time bar goes from full to empty, and never overflows if the clocks disagree', () => {
  expect(at(60 * minuteMs)).toMatchObject({ part: 1 });
  expect(at(61 * minuteMs)).toMatchObject({ part: 1 });
  expect(at(15 * minuteMs)).toMatchObject({ part: 0.25 });
});

test('granted minutes extend the total time', () => {
  expect(countdownAt(deadline, 70 * minuteMs, deadline - 35 * minuteMs)).toMatchObject({ part: 0.5, low: false });
});

test('the timer warns during the last five minutes', () => {
  expect(at(5 * minuteMs + 1)).toMatchObject({ low: false });
  expect(at(5 * minuteMs)).toMatchObject({ low: true });
});

test('the clock notices a sleep or a changed system time, but ignores a busy second', () => {
  const before = { monotonicMs: 10_000, wallMs: 1_000_000 };
  expect(driftMs(before, { monotonicMs: 11_000, wallMs: 1_001_020 })).toBe(0);
  expect(driftMs(before, { monotonicMs: 71_000, wallMs: 1_061_000 })).toBe(0);
  expect(driftMs(before, { monotonicMs: 11_000, wallMs: 1_601_000 })).toBe(600_000);
  expect(driftMs(before, { monotonicMs: 11_000, wallMs: 401_000 })).toBe(-600_000);
});

test('setting the system time back returns only the time that an earlier jump took', () => {
  expect(sleptAfter(0, 600_000)).toBe(600_000);
  expect(sleptAfter(600_000, 60_000)).toBe(660_000);
  expect(sleptAfter(600_000, -600_000)).toBe(0);
  expect(sleptAfter(0, -600_000)).toBe(0);
});

test('the clock prefers the server’s quicker answer, unless that answer may be outdated', () => {
  const quick = clockFrom(deadline, 0, 40);
  const slow = clockFrom(deadline + 9_000, 5_000, 9_000);
  expect(betterClock(null, slow, false)).toBe(slow);
  expect(betterClock(quick, slow, false)).toBe(quick);
  expect(betterClock(quick, slow, true)).toBe(slow);
  expect(betterClock(slow, quick, false)).toBe(quick);
});

test('the time is announced once each at ten, five and one minute, and at the end', () => {
  const looks = [
    11 * minuteMs,
    10 * minuteMs,
    9 * minuteMs + 59_000,
    5 * minuteMs,
    4 * minuteMs,
    59_000,
    58_000,
    -1,
    -1000,
  ].map(at);
  const said = looks.slice(1).map((now, index) => announcement(looks[index]!, now, true));
  expect(said).toEqual([
    '10 minutes left.',
    null,
    '5 minutes left.',
    null,
    '1 minute left.',
    null,
    'Time is up. Your saved work is being submitted.',
    null,
  ]);
});

test('the timer makes only the last announcement missed in a sleep, and none on opening', () => {
  expect(announcement(at(20 * minuteMs), at(30_000), true)).toBe('1 minute left.');
  expect(announcement(null, at(4 * minuteMs), true)).toBeNull();
  expect(announcement(at(30_000), at(-1), false)).toBe('Time is up.');
});

test('“5 minutes left” is withdrawn when time is granted, and when that minute has passed', () => {
  const said = saidAfter('', at(5 * minuteMs + 1), at(5 * minuteMs), true);
  expect(saidAfter(said, at(5 * minuteMs), at(4 * minuteMs + 1), true)).toBe('5 minutes left.');
  expect(saidAfter(said, at(4 * minuteMs + 1), at(9 * minuteMs), true)).toBe('');
  expect(saidAfter(said, at(4 * minuteMs + 1), at(4 * minuteMs), true)).toBe('');
  expect(saidAfter('Time is up.', at(-1), at(-5 * minuteMs), false)).toBe('Time is up.');
  expect(saidAfter('Time is up.', at(-1), at(30_000), false)).toBe('');
});

test('a screen reader hears times in words', () => {
  expect(spokenText(38 * minuteMs + 12_000)).toBe('38 minutes 12 seconds');
  expect(spokenText(minuteMs)).toBe('1 minute');
  expect(spokenText(1_000)).toBe('1 second');
  expect(spokenText(0)).toBe('0 seconds');
});

test('the next tick comes when the displayed second changes', () => {
  expect(untilNextSecond(at(90_400))).toBe(400);
  expect(untilNextSecond(at(-400))).toBe(600);
  expect(untilNextSecond(at(90_001))).toBe(20);
});
