/** Measures how much of the machine the judge gets while it has work, so that an operator can learn that it is starved. */
import { availableParallelism } from 'node:os';
import { minuteMs } from '#contract/time-units.ts';

/** Long enough for a burst of pages not to count as starvation. */
const sampleMs = 20_000;
/** The number of busy processes is averaged over this time, because each reports at its own moments. */
const spellMs = 500;
/** An operator has this long to see a sample, if no further work replaces it. */
const keptMs = 5 * minuteMs;

export interface Supply {
  /** Notes that a process with work to do used `cpuMs` between two times. Several may report the same period. */
  note(cpuMs: number, fromMs: number, toMs: number): void;
  /**
   * What the processes got during the latest sample, as a share of what they could have used: a core each, as far as
   * the machine has cores. Null if there is no recent sample.
   */
  share(nowMs: number): number | null;
}

export function createSupply(cores: number): Supply {
  const empty = () => ({ cpuMs: 0, wantedMs: 0, wallMs: 0 });
  let spell = empty();
  let sample = empty();
  let notedUntilMs = -Infinity;
  let latest = { share: 0, atMs: -Infinity };
  return {
    note(cpuMs, fromMs, toMs) {
      if (fromMs - notedUntilMs > keptMs) {
        spell = empty();
        sample = empty();
      }
      spell.cpuMs += cpuMs;
      spell.wantedMs += toMs - fromMs;
      spell.wallMs += toMs - Math.max(fromMs, notedUntilMs);
      notedUntilMs = toMs;
      if (spell.wallMs < spellMs) return;
      sample.cpuMs += spell.cpuMs;
      sample.wantedMs += Math.min(spell.wantedMs, cores * spell.wallMs);
      sample.wallMs += spell.wallMs;
      spell = empty();
      if (sample.wallMs < sampleMs) return;
      latest = { share: sample.cpuMs / sample.wantedMs, atMs: toMs };
      sample = empty();
    },
    share: (nowMs) => (nowMs - latest.atMs < keptMs ? latest.share : null),
  };
}

/** For all the processes that this one watches. Its times come from `performance.now()`. */
export const supply = createSupply(availableParallelism());
