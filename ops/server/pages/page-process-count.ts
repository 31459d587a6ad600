/** How many page processes a machine should run. */

export interface Machine {
  cores: number;
  memoryBytes: number;
  /** The slots of a worker on the same machine, or 0. */
  judgeSlots: number;
}

const megabyte = 1e6;
/** For the front, one page process, the database and the worker. */
const baseBytes = 1200 * megabyte;
const slotBytes = 600 * megabyte;
const pageProcessBytes = 400 * megabyte;

/**
 * With more, the front would be the bottleneck. Each process of the site may also open 11 connections to PostgreSQL,
 * whose default of 100 must leave room for workers and commands.
 */
export const pageProcessesMax = 4;

/** One for every two cores, because the front, PostgreSQL and the judge need the others, as far as memory allows. */
export function pageProcessCount({ cores, memoryBytes, judgeSlots }: Machine): number {
  const spareBytes = memoryBytes - baseBytes - judgeSlots * slotBytes;
  const wanted = Math.min(cores / 2, 1 + spareBytes / pageProcessBytes, pageProcessesMax);
  return Math.max(1, Math.floor(wanted));
}
