/**
 * What the two threads share about one process of the program's. The judge's thread blocks while it reads, so the main
 * thread keeps the time, and wakes it by writing `wakeUp` to the same pipe.
 */

export interface Link {
  /** Blocking descriptors: the program's standard input and output. */
  toProgram: number;
  fromProgram: number;
  /** In shared memory, indexed by `cells`. */
  shared: Int32Array;
}

/** The main thread writes `state`. The judge's thread raises `progress` with each event, and not before `hello`. */
export const cells = { state: 0, progress: 1 } as const;

/** After `exited`, the output up to `wakeUp` still counts. After `halted`, nothing does. */
export const states = { running: 0, exited: 1, halted: 2 } as const;

export const wakeUp = '\0';
