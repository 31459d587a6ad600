/** How long a sign-in waits, given the number of earlier failures. */

/** The sign-in counters' ceiling, far beyond the point where the delay stops growing. */
export const countedTries = 2000;

/** How many tries have no delay. An address gets enough for a large class that signs in at once and mistypes. */
export const freeTries = { account: 10, address: 300 } as const;

const stepMs = 100;
const longestMs = 5000;

/** Adds 100 ms for each try beyond the `free` ones, up to 5 s. */
export const slowDownMs = (tries: number, free: number): number =>
  Math.min(longestMs, Math.max(0, tries - free) * stepMs);
