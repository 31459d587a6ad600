/** Hand-written schedules in which a long period ends before the retry, which changes a key that names the period. */
import { dayMs } from '#contract/time-units.ts';
import { request, type Schedule, type Trouble } from '../../world/schedule.ts';
import { first, killedAtCharge, nearlyADay, schedule } from './building-blocks.ts';

const midnights = [
  // 1 January 2029 is a Monday, and 1 January 2034 a Sunday: a week may start with either.
  21_550 * dayMs,
  23_376 * dayMs,
  // A handler may divide the clock instead: by 7, 14, 28, 30 or 90 days, or by 365.
  17 * 1_260 * dayMs,
  60 * 365 * dayMs,
];

/** The first shows a store key that changes. The others show a downstream key that does. */
const endings: Trouble[][] = [[], [{ kind: 'charges-unheard', until: 1 }], [killedAtCharge(true)]];

/** From noon to noon in UTC, which spans that midnight in nearly every time zone. */
export const calendar: readonly Schedule[] = midnights.flatMap((midnight) =>
  endings.map((ending) => ({ ...schedule([first, request(nearlyADay)], ending), startMs: midnight - dayMs / 2 })),
);
