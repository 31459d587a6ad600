/** Short ways to write a schedule. */
import type { Direction } from '#grader/sim/service/history.ts';
import { limits } from '../../world/limits.ts';
import type { FaultEffect, Fault, Schedule, Trouble, Who } from '../../world/schedule.ts';

/** What a service calls the calls that every election makes. */
export interface Calls {
  /** Starts a hold. */
  opening: string;
  /** Keeps a hold alive. */
  renewal: string;
  /** Those that can make a claim. */
  claims: readonly string[];
  /** Those by which a waiting node can find that the leader has gone. */
  looks: readonly string[];
}

export const ttlMs = 3_000;
/** The least that the contracts allow, which makes a schedule cheaper. */
export const shortTtlMs = 2_000;
/** By then a hold has surely ended, and a rival has had time to win. */
export const beyondMs = ttlMs + 1_600;
/** The most that the contracts allow. */
export const longTtlMs = 5_000;
/** By then a hold of that length has surely ended. */
export const expiryOf = (holdMs: number): number => holdMs + 1_100;
export const expiredMs = expiryOf(shortTtlMs);
/** How long a call that hangs takes to fail. */
export const hangMs = limits.callMsMax - 100;
/** By then every node has found its place, and counts as an heir. */
export const settledAt = 3_000;
/** By then most have found their place, which is enough if a fault excuses the heir anyway. */
export const placedAt = 1_200;

/** Far enough apart that the nodes line up by index. */
export const inLine = (nodes: number): number[] => Array.from({ length: nodes }, (_, node) => 200 * node);

export const upTo = (count: number): number[] => Array.from({ length: count }, (_, nth) => nth);

export const stop: FaultEffect = { kind: 'stop' };
export const crash: FaultEffect = { kind: 'crash' };
export const pause = (ms: number): FaultEffect => ({ kind: 'pause', ms });
export const cut = (ms: number, direction: Direction = 'both', noticeMs = hangMs): FaultEffect => ({
  kind: 'cut',
  ms,
  direction,
  noticeMs,
});
/** The client learns of it at once, and is back long before its hold can end. */
export const blink = cut(150, 'both', 0);
export const fault = (at: number, who: Who, effect: FaultEffect): Fault => ({ ...effect, at, who });

export function schedule(parts: Partial<Schedule>): Schedule {
  const { faults = [], troubles = [] } = parts;
  const lastsMs = Math.max(1_000, ...faults.map(({ at }) => at), ...troubles.map(({ at }) => at + ttlMs));
  return {
    seed: 1,
    starts: inLine(2),
    ttlMs,
    latencyMs: [5, 15],
    fresh: false,
    patient: true,
    faults,
    troubles,
    lastsMs,
    drains: true,
    ...parts,
  };
}

export const trouble = (parts: Partial<Trouble>): Trouble => ({
  at: 0,
  who: 0,
  call: 'any',
  nth: 0,
  kind: 'usual',
  ms: 0,
  ...parts,
});
