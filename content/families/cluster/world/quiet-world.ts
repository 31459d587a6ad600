/** A cluster in which nothing goes wrong, for schedules to build on. */
import type { Network, WorldSchedule } from '#grader/sim/world/schedule.ts';

/** Every message arrives once, after this long. */
export const reliable = (delayMs: number): Network => ({
  delayMinMs: delayMs,
  delayMaxMs: delayMs,
  loss: 0,
  duplication: 0,
  spike: 0,
  spikeMs: 0,
});

/** Its nodes have empty disks, and it ends once they have started. */
export const quietWorld = (size: number, delayMs: number): WorldSchedule<never> => ({
  ids: range(size),
  disks: range(size).map(() => null),
  seed: 0,
  commonDraws: 0,
  network: reliable(delayMs),
  faults: [],
  moments: [],
  fates: [],
  calmAt: 0,
  endAt: 0,
});

/** 0, 1, … size − 1. Each schedule needs about ten of these, and `Array.from` is many times slower. */
export function range(size: number): number[] {
  const numbers: number[] = [];
  for (let index = 0; index < size; index++) numbers.push(index);
  return numbers;
}
