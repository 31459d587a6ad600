/** Measures how much of the machine the judge gets while it has work, so that an operator can learn that it is starved. */
import { minuteMs } from '#contract/time-units.ts';

/** Long enough for a burst of pages not to count as starvation. */
const sampleMs = 10_000;
/** An operator has this long to see a sample, if no further work replaces it. */
const keptMs = 5 * minuteMs;

export interface Supply {
  /** Notes that a process with work to do used `cpuMs` between two times. Several may report the same period. */
  note(cpuMs: number, fromMs: number, toMs: number): void;
  /** The cores that all processes got together during the latest sample. Null if there is no recent one. */
  cores(nowMs: number): number | null;
}

export function createSupply(): Supply {
  let sum = { cpuMs: 0, wallMs: 0 };
  let notedUntilMs = -Infinity;
  let latest = { cores: 0, atMs: -Infinity };
  return {
    note(cpuMs, fromMs, toMs) {
      if (fromMs - notedUntilMs > keptMs) sum = { cpuMs: 0, wallMs: 0 };
      sum.cpuMs += cpuMs;
      sum.wallMs += toMs - Math.max(fromMs, notedUntilMs);
      notedUntilMs = toMs;
      if (sum.wallMs < sampleMs) return;
      latest = { cores: sum.cpuMs / sum.wallMs, atMs: toMs };
      sum = { cpuMs: 0, wallMs: 0 };
    },
    cores: (nowMs) => (nowMs - latest.atMs < keptMs ? latest.cores : null),
  };
}

/** For all the processes that this one watches. Its times come from `performance.now()`. */
export const supply = createSupply();
