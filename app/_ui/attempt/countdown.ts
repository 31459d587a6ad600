/**
 * The time left in an attempt, by the server's clock. Pure. It never trusts the browser's time of day, only the time
 * elapsed since the server last reported its own.
 */
import { counted } from '#contract/text/counted.ts';
import { minuteMs } from '#contract/time-units.ts';

/** The server's time at one moment of this page's monotonic clock (`performance.now()`). All in milliseconds. */
export interface ServerClock {
  serverMs: number;
  monotonicMs: number;
  /** The largest possible error: half the round trip. */
  uncertaintyMs: number;
}

/**
 * Builds a clock from a request sent at `askedMs` and answered at `answeredMs` (both monotonic). The server read its
 * time somewhere in between.
 */
export const clockFrom = (serverMs: number, askedMs: number, answeredMs: number): ServerClock => ({
  serverMs,
  monotonicMs: (askedMs + answeredMs) / 2,
  uncertaintyMs: (answeredMs - askedMs) / 2,
});

/** The server's time now. */
export const serverNow = (clock: ServerClock, monotonicMs: number): number =>
  clock.serverMs + (monotonicMs - clock.monotonicMs);

/** The browser's two clocks, read at the same moment, in milliseconds. */
export interface Ticks {
  monotonicMs: number;
  wallMs: number;
}

/** A larger difference means that the two clocks measured different amounts of time. */
const driftMsMax = 1000;

/**
 * How much further the time of day has moved than the monotonic clock. Either the machine slept and its monotonic clock
 * stopped, or someone changed the time of day; only the server can tell which. Returns 0 if they agree to within a
 * second.
 */
export function driftMs(before: Ticks, now: Ticks): number {
  const apart = now.wallMs - before.wallMs - (now.monotonicMs - before.monotonicMs);
  return Math.abs(apart) > driftMsMax ? apart : 0;
}

/**
 * Adds a drift to the sleep assumed since the server last answered. A forward jump may be a sleep, and wrongly assuming
 * one costs the learner nothing. A backward jump can't be a sleep, so it only cancels earlier forward jumps.
 */
export const sleptAfter = (sleptMs: number, drift: number): number => Math.max(0, sleptMs + drift);

/** Keeps the more precise of two clocks, unless the old one may have drifted. */
export const betterClock = (before: ServerClock | null, asked: ServerClock, drifted: boolean): ServerClock =>
  before === null || drifted || asked.uncertaintyMs <= before.uncertaintyMs + 50 ? asked : before;

/** The timer warns from this point on. */
const lowMs = 5 * minuteMs;

export type Countdown =
  /** `part` is the fraction of the total time that remains, from 1 down to 0. */
  { kind: 'left'; leftMs: number; part: number; low: boolean } | { kind: 'over'; overMs: number };

/** `wholeMs` is the limit plus all granted minutes. */
export function countdownAt(deadlineMs: number, wholeMs: number, nowMs: number): Countdown {
  const leftMs = deadlineMs - nowMs;
  if (leftMs <= 0) return { kind: 'over', overMs: -leftMs };
  return { kind: 'left', leftMs, part: Math.min(1, leftMs / wholeMs), low: leftMs <= lowMs };
}

/** "38:12", "0:07", "70:00". It never shows hours, because limits are stated in minutes. */
export function clockText(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

/** The timer's text. A second counts as remaining until it has fully passed. */
export const timerText = (countdown: Countdown): string =>
  countdown.kind === 'left' ? clockText(Math.ceil(countdown.leftMs / 1000) * 1000) : `+${clockText(countdown.overMs)}`;

/** "38 minutes 12 seconds", for screen readers. */
export function spokenText(ms: number): string {
  const seconds = Math.round(ms / 1000);
  const minutes = Math.floor(seconds / 60);
  const rest = seconds % 60;
  const parts = [
    minutes > 0 ? counted(minutes, 'minute') : '',
    rest > 0 || minutes === 0 ? counted(rest, 'second') : '',
  ];
  return parts.filter((part) => part !== '').join(' ');
}

/** Screen readers announce the time at these three points and at the end, not every second. */
const announcedMs = [10, 5, 1].map((minutes) => minutes * minuteMs);

/**
 * The announcement due between two readings of the clock, or null. The first reading announces nothing. `drafted` says
 * whether there is a draft to submit.
 */
export function announcement(before: Countdown | null, now: Countdown, drafted: boolean): string | null {
  if (before?.kind !== 'left') return null;
  if (now.kind === 'over') return `Time is up.${drafted ? ' Your saved work is being submitted.' : ''}`;
  const passed = announcedMs.filter((ms) => now.leftMs <= ms && ms < before.leftMs).at(-1);
  return passed === undefined ? null : `${spokenText(passed)} left.`;
}

/** Rounded up, so that the last minute counts until it is over; 0 in overtime. */
export const minutesLeft = (countdown: Countdown): number =>
  countdown.kind === 'left' ? Math.ceil(countdown.leftMs / minuteMs) : 0;

/**
 * The live region's text after another reading of the clock. An announcement is withdrawn once its minute has passed or
 * time is granted.
 */
export function saidAfter(said: string, before: Countdown | null, now: Countdown, drafted: boolean): string {
  const isStillTrue = before !== null && minutesLeft(before) === minutesLeft(now);
  return announcement(before, now, drafted) ?? (isStillTrue ? said : '');
}

/** Milliseconds until the shown second changes. */
export function untilNextSecond(countdown: Countdown): number {
  const rest = countdown.kind === 'left' ? countdown.leftMs % 1000 : 1000 - (countdown.overMs % 1000);
  return Math.max(rest, 20);
}
