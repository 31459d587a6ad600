/** Hand-written schedules with a failover at each moment of a payment. */
import {
  anotherDay,
  declined,
  endings,
  first,
  killedAtCharge,
  neverCharges,
  nextDay,
  range,
  retry,
  schedule,
  slowCharge,
  soon,
  stale,
  storeFails,
} from '#content/families/payments/suite/schedules/building-blocks.ts';
import {
  after,
  duringCharge,
  request,
  type Schedule,
  type Trouble,
} from '#content/families/payments/world/schedule.ts';

const other = request(soon, { body: 1 });
const all = 9;

const failover = (of: number, on: 'store' | 'charge', nth: number, writes = all): Trouble => ({
  kind: 'failover',
  request: of,
  on,
  nth,
  writes,
});

/** After each store call of a request and during its charge, losing the last write or all. */
const atEachMoment = (of: number): Trouble[] =>
  [all, 1].flatMap((writes) => [
    ...range(5).map((nth) => failover(of, 'store', nth, writes)),
    failover(of, 'charge', 0, writes),
  ]);

const afterLostTakeover = (...troubles: Trouble[]): Schedule =>
  schedule([first, request(stale), request(duringCharge), retry, nextDay], [killedAtCharge(true), ...troubles]);

export const failovers: readonly Schedule[] = [
  ...atEachMoment(0).flatMap((lost) => [
    ...endings.map((ending) => schedule([first, request(stale), retry, nextDay], [lost, ...ending])),
    schedule([first, other, request(anotherDay)], [lost]),
  ]),
  // The claim is lost while its charge is slow, and a second request finishes first, or is still charging.
  ...range(3).flatMap((nth) =>
    [0, 1].flatMap((body) =>
      [[], neverCharges(0), [declined(1)], [slowCharge(1, 10_000)]].map((ending) =>
        schedule(
          [first, request(duringCharge, { body }), request(soon, { body }), retry, nextDay],
          [failover(0, 'store', nth), slowCharge(0, 5_000), ...ending],
        ),
      ),
    ),
  ),
  // The failover also breaks a connection, so a handler may repeat its write, perhaps less carefully.
  ...range(3).flatMap((nth) =>
    [1, 2].flatMap((next) => {
      const lost = [failover(0, 'store', nth), storeFails(0, nth + next)];
      return [
        ...endings.slice(0, 3).map((ending) => schedule([first, nextDay], [...lost, ...ending])),
        schedule([first, request(duringCharge), retry], [...lost, slowCharge(0, 5_000), ...neverCharges(0)]),
      ];
    }),
  ),
  // A record vanishes, or becomes a claim again, between two calls of another request.
  ...range(3).flatMap((nth) =>
    [duringCharge, after(1)].flatMap((arrives) =>
      [all, 1].map((writes) =>
        schedule([first, request(arrives), request(stale), nextDay], [failover(1, 'store', nth, writes)]),
      ),
    ),
  ),
  // A takeover is lost, and the dead server's claim is back. A second takeover may end first, and either may fail.
  ...atEachMoment(1)
    .slice(0, 6)
    .map((lost) => afterLostTakeover(lost)),
  ...[1, 2, 3].flatMap((nth) =>
    [1, 2].map((failing) =>
      afterLostTakeover(failover(1, 'store', nth), slowCharge(1, 5_000), ...neverCharges(failing)),
    ),
  ),
];
