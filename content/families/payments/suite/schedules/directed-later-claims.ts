/** Hand-written schedules for a request that is not the first to claim its key. */
import {
  later,
  request,
  type RequestPlan,
  type Schedule,
  staleMs,
  together,
  type Trouble,
} from '../../world/schedule.ts';
import {
  chargeFails,
  claimedAgain,
  declined,
  duplicate,
  first,
  killedAtCharge,
  neverCharges,
  newPayment,
  nextDay,
  range,
  retry,
  schedule,
  slowCharge,
  slowStore,
  soon,
  stale,
  storeFails,
} from './building-blocks.ts';

/** A second request may come by the key in code of its own: from a dead server, after a release, or on the next day. */
const secondClaims: readonly (readonly [RequestPlan, Trouble[]])[] = [
  [request(stale), [killedAtCharge(false)]],
  [duplicate, claimedAgain],
  [request(nextDay.arrives), []],
];

const tooSoon = request(later(staleMs - 1_500));

export const laterClaims: readonly Schedule[] = [
  ...secondClaims.flatMap(([second, before]) =>
    [
      [declined(1)],
      neverCharges(1),
      range(9).map((nth) => chargeFails(1, nth, 'CHARGE_TIMEOUT', true)),
      [killedAtCharge(true, 1)],
      ...range(3).map((nth) => [storeFails(1, nth + 2, 'unheard')]),
    ].map((ending) => schedule([first, second, retry, newPayment(stale), retry, nextDay], [...before, ...ending])),
  ),
  ...secondClaims.flatMap(([second, before]) =>
    [1, 3].map((nth) => schedule([first, second, request(stale)], [...before, storeFails(1, nth)])),
  ),
  // The claim is as old as it can be without any rounding making it abandoned.
  schedule([first, tooSoon], [killedAtCharge(true)]),
  ...secondClaims.map(([second, before]) => schedule([first, second, tooSoon], [...before, killedAtCharge(true, 1)])),
  // The processor refuses a takeover's body, because it still knows the first.
  schedule(
    [first, newPayment(soon), newPayment(stale), retry],
    [{ kind: 'charges-unheard', until: 1 }, killedAtCharge(false, 1)],
  ),
  // Two requests find a released key, which may still have an entry.
  ...[0, 1].flatMap((body) =>
    [[], ...range(4).map((nth) => [slowStore(2, nth, 100)]), ...range(4).map((nth) => [slowStore(2, nth, 1_000)])].map(
      (slow) => schedule([first, retry, request(together, { body }), retry], [...neverCharges(0), ...slow]),
    ),
  ),
  // A takeover is slow. By then another has paid, is charging, or has released the key.
  ...[1, 2, 3].flatMap((nth) =>
    [[], [slowCharge(2, 29_000)], neverCharges(2)].map((ending) =>
      schedule(
        [first, request(stale), request(later(1_000)), retry, nextDay],
        [killedAtCharge(false), slowStore(1, nth, 29_000), ...ending],
      ),
    ),
  ),
  // Another request pays during a slow call, and the call that would show this fails.
  ...[1, 2, 3].flatMap((nth) =>
    [nth, nth + 1].flatMap((failing) => {
      const troubles = [slowStore(1, nth, 5_000), storeFails(1, failing)];
      return [
        schedule([first, duplicate, retry], troubles),
        schedule([first, request(stale), request(later(1_000)), retry], [killedAtCharge(false), ...troubles]),
      ];
    }),
  ),
];
