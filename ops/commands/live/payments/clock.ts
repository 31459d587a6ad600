/**
 * The clock of a payments run. Handlers see the machine's time plus all that we have skipped, and each skip ages the
 * store's keys by as much. The order of the timers ignores the machine's time, so a busy machine cannot reorder them.
 */

export interface Clock {
  skippedMs: number;
  after(milliseconds: number, ring: () => void): void;
}

export interface SkippingClock extends Clock {
  /** The value of `skippedMs` at which the next timer is due. Infinity if there is none. */
  nextMs(): number;
  /** Skips until `skippedMs` has this value, and then rings every timer that is due. */
  skipTo(skippedMs: number): Promise<void>;
}

/** For the drill. Its timers ring only in `skipTo`. */
export function skippingClock(ageStore: (milliseconds: number) => Promise<unknown>): SkippingClock {
  let timers: { dueMs: number; ring: () => void }[] = [];
  const clock: SkippingClock = {
    skippedMs: 0,
    after: (milliseconds, ring) => void timers.push({ dueMs: clock.skippedMs + milliseconds, ring }),
    nextMs: () => timers.reduce((least, { dueMs }) => Math.min(least, dueMs), Infinity),
    async skipTo(skippedMs) {
      await ageStore(skippedMs - clock.skippedMs);
      clock.skippedMs = skippedMs;
      const due = timers.filter(({ dueMs }) => dueMs <= skippedMs).sort((one, other) => one.dueMs - other.dueMs);
      timers = timers.filter(({ dueMs }) => dueMs > skippedMs);
      for (const { ring } of due) ring();
    },
  };
  return clock;
}

/** For `--keep`. Node's timers may ring a millisecond early, and take a delay beyond 31 bits for 1 ms. */
export const realClock: Clock = {
  skippedMs: 0,
  after: (milliseconds, ring) => void setTimeout(ring, Math.min(milliseconds + 1, 2 ** 31 - 1)).unref(),
};
