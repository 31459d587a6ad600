import { vi } from 'vitest';
import { minuteMs } from '#contract/time-units.ts';

/** Polls until `check` passes, for work that other processes do. Only a failure takes the whole minute. */
export const eventually = <Found>(check: () => Found | Promise<Found>): Promise<Found> =>
  vi.waitFor(check, { timeout: minuteMs, interval: 15 });
