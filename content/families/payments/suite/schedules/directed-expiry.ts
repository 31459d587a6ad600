/** Hand-written schedules for a key's 24 hours. They leave a real store its tolerance. */
import { dayMs, minuteMs } from '#contract/time-units.ts';
import { after, duringCharge, later, request, type Schedule } from '../../world/schedule.ts';
import {
  anotherDay,
  claimedAgain,
  declined,
  duplicate,
  endings,
  first,
  killedAtCharge,
  killedAtStore,
  nearlyADay,
  neverCharges,
  newPayment,
  nextDay,
  range,
  retry,
  schedule,
  slowStore,
  soon,
  stale,
  storeFails,
} from './building-blocks.ts';

const lastMinute = after(dayMs - 1);
const overdue = newPayment({ kind: 'overdue' });

export const expiry: readonly Schedule[] = [
  ...endings.flatMap((ending) => [
    schedule([first, nextDay, newPayment(soon), retry], ending),
    schedule([first, request(nextDay.arrives), retry], ending),
    schedule([first, request(stale), request(lastMinute)], ending),
    schedule([first, request(stale), nextDay, newPayment(duringCharge)], ending),
    schedule([first, request(nearlyADay, { body: 1 })], ending),
  ]),
  ...endings.slice(0, 2).map((ending) => schedule([first, request(later(dayMs - 1_500))], ending)),
  // The second request finds the key taken, but it expires before that request's next call.
  schedule([first, request(later(dayMs - 10_000))], [killedAtCharge(false), slowStore(1, 1, 29_000)]),
  // After a release, the next claim has 24 hours of its own.
  schedule([first, newPayment(anotherDay), newPayment(later(dayMs - minuteMs))], neverCharges(0)),
  // The date has changed, and so has a downstream key that depends on it. The later retry suits any time zone.
  ...[anotherDay, nearlyADay].map((arrives) =>
    schedule([first, request(arrives)], [{ kind: 'charges-unheard', until: 1 }]),
  ),
  schedule([first, request(nearlyADay)], [killedAtCharge(true)]),
  // Neither a retry, nor another body, nor a takeover gives the key more time.
  schedule([first, request(anotherDay), newPayment(soon), overdue]),
  ...[[], [declined(0)], neverCharges(1), ...range(5).map((nth) => [storeFails(1, nth + 1)])].map((ending) =>
    schedule([first, request(anotherDay), overdue], [killedAtCharge(true), ...ending]),
  ),
  schedule([first, request(anotherDay), request(anotherDay), overdue], [killedAtCharge(true), killedAtCharge(true, 1)]),
  schedule([first, request(anotherDay), request(lastMinute)], [killedAtCharge(true)]),
  // A time to live that comes in a call of its own may never come.
  ...range(4).flatMap((nth) =>
    [killedAtStore(nth), storeFails(0, nth), storeFails(0, nth, 'unheard')].map((trouble) =>
      schedule([first, nextDay], [trouble]),
    ),
  ),
  // A second claim may stand elsewhere in the code.
  schedule([first, duplicate, request(nearlyADay), nextDay], claimedAgain),
  // The next day's payment inherits nothing, and has 24 hours of its own.
  schedule([first, nextDay, newPayment(duringCharge), newPayment(nearlyADay), request(nextDay.arrives)]),
  schedule(
    [first, nextDay, newPayment(soon), newPayment(stale)],
    [{ kind: 'killed', request: 1, on: 'charge', nth: 0, applied: false }],
  ),
];
