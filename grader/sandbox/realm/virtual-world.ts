/**
 * Math.random and Date, seeded: the same submission sees the same numbers and the same time in the same schedule, on
 * any machine.
 */

import type { MovingDate } from '#contract/judge/judge-session.ts';
import { createRandomness } from './randomness.ts';

/**
 * 2025-01-01T00:00:00Z. Time stands still within a schedule; a clock that ran with each reading would be a channel
 * between nodes.
 */
const startOfTimeMs = 1_735_689_600_000;

export interface VirtualWorld {
  /** Restarts Math.random for a schedule. */
  reseed(seed: number): void;
  /** See `Program.moveDate`. */
  moveDate(date: MovingDate | null): void;
}

/**
 * Replaces Math.random and Date in this realm. Calls `askedForTime` whenever code asks `Date` for the current time.
 * Must run before the realm is frozen.
 */
export function installVirtualWorld(askedForTime: () => void): VirtualWorld {
  const randomness = createRandomness();
  Object.defineProperty(Math, 'random', { value: { random: () => randomness.next() }.random });
  let moving: MovingDate | null = null;
  const now = (): number => {
    askedForTime();
    return moving ? (moving.nowMs += moving.stepMs) : startOfTimeMs;
  };
  installDate(now);
  return { reseed: randomness.reseed, moveDate: (date) => void (moving = date && { ...date }) };
}

function installDate(now: () => number): void {
  const RealDate = Date;
  const VirtualDate = function Date(...parts: unknown[]): unknown {
    if (!new.target) return new RealDate(now()).toString();
    return Reflect.construct(RealDate, parts.length === 0 ? [now()] : parts, new.target);
  };
  Object.defineProperties(VirtualDate, {
    // The bundler renames the function.
    name: { value: 'Date' },
    length: { value: 7 },
    prototype: { value: RealDate.prototype, writable: false },
    now: { value: now },
    parse: { value: RealDate.parse },
    UTC: { value: RealDate.UTC },
  });
  Object.defineProperty(RealDate.prototype, 'constructor', { value: VirtualDate });
  Object.defineProperty(globalThis, 'Date', { value: VirtualDate });
}
