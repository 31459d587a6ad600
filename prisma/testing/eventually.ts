import { vi } from 'vitest';
import { byDepth } from '#contract/testing/depth.ts';
import { minuteMs } from '#contract/time-units.ts';

/** Polls until `check` passes, for work that other processes do. Only a failure takes the whole time. */
export const eventually = <Found>(check: () => Found | Promise<Found>): Promise<Found> =>
  vi.waitFor(check, { timeout: byDepth(1, 10) * minuteMs, interval: 15 });
