/** How many page processes a machine should run. */

export interface Machine {
  cores: number;
  memoryBytes: number;
  /** The slots of a worker on the same machine, or 0. */
  judgeSlots: number;
}

/** The base covers the front, one page process, the database, and the worker with its extra slots. */
export const plannedBytes = { base: 2e9, slot: 0.6e9, pageProcess: 0.5e9 };

/**
 * With more, the front would be the bottleneck. Each process of the site may also open 10 connections to PostgreSQL,
 * whose default of 100 must leave room for workers and commands.
 */
export const pageProcessesMax = 4;

/** One for every two cores, because the front, PostgreSQL and the judge need the others, as far as memory allows. */
export function pageProcessCount({ cores, memoryBytes, judgeSlots }: Machine): number {
  const spareBytes = memoryBytes - plannedBytes.base - judgeSlots * plannedBytes.slot;
  const wanted = Math.min(cores / 2, 1 + spareBytes / plannedBytes.pageProcess, pageProcessesMax);
  return Math.max(1, Math.floor(wanted));
}
