/** Short ways to write a schedule. */
import type { Direction } from '#grader/sim/service/history.ts';
import { limits } from '../../world/limits.ts';
import type { Blow, Fault, Schedule, Trouble, Who } from '../../world/schedule.ts';

export const ttlMs = 3_000;
/** By then a hold has surely ended, and a rival has had time to win. */
export const beyondMs = ttlMs + 1_600;
/** How long a call that hangs takes to fail. */
export const hangMs = limits.callMsMax - 100;
/** By then every node has found its place, and counts as an heir. */
export const settledAt = 3_000;

/** Far enough apart that the nodes line up by index. */
export const inLine = (nodes: number): number[] => Array.from({ length: nodes }, (_, node) => 200 * node);

export const cut = (ms: number, direction: Direction = 'both', noticeMs = hangMs): Blow => ({
  kind: 'cut',
  ms,
  direction,
  noticeMs,
});
export const fault = (at: number, who: Who, blow: Blow): Fault => ({ ...blow, at, who });

export function schedule(parts: Partial<Schedule>): Schedule {
  const { faults = [], troubles = [] } = parts;
  const lastsMs = Math.max(1_000, ...faults.map(({ at }) => at), ...troubles.map(({ at }) => at + ttlMs));
  return {
    seed: 1,
    starts: inLine(2),
    ttlMs,
    latencyMs: [5, 15],
    fresh: false,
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
