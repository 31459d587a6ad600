import { hourMs } from '#contract/time-units.ts';

/** An instructor may set up a course between their click and their choice of assignments. */
export const launchLifeMs = hourMs;
