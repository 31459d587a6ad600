/** Makes a life's clock, timers and random numbers from the members that environments have in common. */
import type { Value } from '#contract/judge/program-protocol.ts';
import { dayMs } from '#contract/time-units.ts';
import { Fault, type Host, unknownCall } from '../life.ts';
import { type Sleeper, type Timer, timersOf } from '../sleep-timers.ts';

/** A kata may have any of these. */
export interface Environment extends Partial<Sleeper> {
  readonly id?: unknown;
  readonly peers?: unknown;
  random?(): number;
  setTimer?(milliseconds: Value | undefined, callback: () => void): unknown;
  clearTimer?(timer: unknown): void;
}

export const firstDayMs = 1_735_689_600_000;

/** `startMs` is the environment's `now()`. `inMicrotask` runs a step whose failure cannot be thrown to the suite. */
export function hostOf(
  environment: Environment,
  startMs: number,
  inMicrotask: (step: () => void) => void,
): Omit<Host, 'hear'> {
  const { id, peers, now, random = Math.random } = environment;
  return {
    ...(typeof id === 'number' && { node: id }),
    ...(Array.isArray(peers) && { clusterSize: peers.length + 1 }),
    now: now ? () => now() - startMs : () => 0,
    // If `now()` counts from a node's start, nodes' wall clocks differ. Otherwise the time would serve as a token.
    epochMs: startMs || firstDayMs + Math.floor(Math.random() * dayMs),
    random,
    ...timersFor(environment, inMicrotask),
  };
}

function refuseTimer(): never {
  throw new Fault(
    'Your program set a timer or slept, but no time passes in this kata. Act only when the judge calls you.',
  );
}

function timersFor(
  { now, sleep, setTimer, clearTimer }: Environment,
  inMicrotask: (step: () => void) => void,
): Pick<Host, 'setTimer' | 'clearTimer'> {
  if (setTimer && clearTimer) return { setTimer, clearTimer };
  if (!now || !sleep) return { setTimer: refuseTimer };
  const timers = timersOf({ now, sleep });
  return {
    setTimer(milliseconds, fire) {
      if (typeof milliseconds !== 'number') throw unknownCall('A timer’s delay is a bare number.');
      return timers.set(milliseconds, () => inMicrotask(fire));
    },
    clearTimer: (timer) => timers.clear(timer as Timer),
  };
}
