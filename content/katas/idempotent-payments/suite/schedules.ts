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
  callMsMax,
  dayMs,
  duringCharge,
  forgotten,
  later,
  request,
  type Schedule,
} from '#content/families/payments/world/schedule.ts';

/** A retry in the key's last second. A right handler may be too slow to find the record, but never removes it. */
export const lastSecond: readonly Schedule[] = [schedule([request(at0), request(later(dayMs - 1_000))])];

export const expiry: readonly Schedule[] = [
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
  // The second request finds the key taken, but it expires before that request reads the record.
  schedule([request(at0), request(later(dayMs - 10_000))], [killedAtCharge(false), slowStore(1, 1, callMsMax - 1_000)]),
  schedule(
    [request(at0), request(soon), request(forgotten, { body: 1 })],
    [{ kind: 'charge-fails', request: 0, nth: 0, code: 'CARD_DECLINED', applied: false }],
  ),
];
