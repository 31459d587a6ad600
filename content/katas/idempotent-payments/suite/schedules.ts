/** Hand-written schedules for the ideal table, whose keys expire to the millisecond. */
import {
  claimedAgain,
  killedAtCharge,
  nearlyADay,
  schedule,
  slowCharge,
  slowStore,
  soon,
} from '#content/families/payments/suite/schedules/building-blocks.ts';
import {
  at0,
  duringCharge,
  forgotten,
  later,
  request,
  type Schedule,
} from '#content/families/payments/world/schedule.ts';
import { dayMs } from '#contract/time-units.ts';

export const exactExpiry: readonly Schedule[] = [
  schedule([request(at0), request(nearlyADay)]),
  schedule([request(at0), request(forgotten, { body: 1 }), request(soon, { body: 1 })]),
  schedule([request(at0), request(forgotten), request(soon)]),
  // The second request reaches the store at the very moment when the key expires.
  schedule([request(at0), request({ kind: 'forgotten', ms: 0 }, { body: 1 })], [slowCharge(0, 0), slowStore(1, 0, 0)]),
  schedule([request(at0), request(forgotten, { body: 2 })], [killedAtCharge(true)]),
  // A handler's second insert may stand elsewhere in its code, with a time to live of its own.
  schedule([request(at0), request(duringCharge), request(nearlyADay)], claimedAgain),
  schedule(
    [request(at0), request(duringCharge), request({ kind: 'forgotten', ms: 0 }, { body: 1 })],
    [...claimedAgain, slowCharge(1, 0), slowStore(2, 0, 0)],
  ),
  // A right handler may be too slow to find the record in its last second, but never removes it.
  schedule([request(at0), request(later(dayMs - 1_000))]),
  schedule(
    [request(at0), request(soon), request(forgotten, { body: 1 })],
    [{ kind: 'charge-fails', request: 0, nth: 0, code: 'CARD_DECLINED', applied: false }],
  ),
];
