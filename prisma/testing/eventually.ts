import { vi } from 'vitest';

/** Polls until `check` passes, for work that other processes do. Only a failure takes the whole minute. */
export const eventually = <Found>(check: () => Found | Promise<Found>): Promise<Found> =>
  vi.waitFor(check, { timeout: 60_000, interval: 15 });
