/** Hand-written schedules for handlers that take their time: they wait for another request, or retry a charge. */
import {
  at0,
  callMsMax,
  duringCharge,
  later,
  request,
  type Schedule,
  staleMs,
  type Trouble,
} from '../../world/schedule.ts';
import {
  chargeFails,
  killedAtCharge,
  lateAnswer,
  neverCharges,
  range,
  schedule,
  slowCharge,
  slowStore,
  soon,
  stale,
  storeFails,
} from './building-blocks.ts';
import { catalogue } from './failure-modes.ts';

/** As slow as a call can be without a tie against a handler's own 30-second timer. */
const slowestMs = callMsMax - 100;

/** The prompt promises that a claim, three charges and a last write take at most 117 seconds: four such calls. */
const slowMs = callMsMax - 1_000;
const timesOutSlowly = (nth: number): Trouble[] => [chargeFails(0, nth, 'CHARGE_TIMEOUT'), slowCharge(0, slowMs, nth)];

/** How the payment of a third request can end, other than well. */
const thirdEndings: Trouble[] = [
  { kind: 'charge-fails', request: 2, nth: 0, code: 'CARD_DECLINED', applied: false },
  { kind: 'killed', request: 2, on: 'charge', nth: 0, applied: true },
];

export const changingHands: readonly Schedule[] = [
  // A duplicate waits. During one slow poll the key is released, and another body takes it.
  ...[1, 2, 3, 4].flatMap((nth) =>
    [[], ...thirdEndings.map((ending) => [ending])].map((ending) =>
      schedule(
        [request(at0), request(duringCharge), request(later(20_000), { body: nth % 2 === 0 ? 1 : 3 })],
        [{ kind: 'charges-down', until: 2 }, slowStore(1, nth, slowestMs), ...ending],
      ),
    ),
  ),
  // The same during two slow polls, for a first request that keeps trying before it releases the key.
  ...(['CHARGE_TIMEOUT', 'CHARGE_UNAVAILABLE'] as const).flatMap((code) =>
    [20_000, 45_000].map((ms) =>
      schedule(
        [request(at0), request(duringCharge), request(later(ms), { body: 1 })],
        [...range(9).map((nth) => chargeFails(0, nth, code)), slowStore(1, 2, slowestMs), slowStore(1, 3, slowestMs)],
      ),
    ),
  ),
  // A duplicate finds the record gone and claims again, but another body is quicker.
  schedule(
    [request(at0), request(duringCharge), request(later(45_000), { body: 1 })],
    [{ kind: 'charges-down', until: 2 }, slowStore(1, 1, slowestMs), slowStore(1, 2, slowestMs)],
  ),
  // A takeover is slow and loses. By then the winner has released the key, and another body has paid.
  schedule(
    [request(at0), request(stale), request(later(1_000)), request(later(20_000), { body: 1 })],
    [killedAtCharge(false), slowStore(1, 2, slowestMs), ...neverCharges(2)],
  ),
  // The key changes hands between two polls, for a duplicate that sleeps for long.
  ...[300, 2_500].map((ms) =>
    schedule(
      [request(at0), request(duringCharge), request(later(ms), { body: 1 })],
      [{ kind: 'charges-down', until: 2 }],
    ),
  ),
  // Every try is slow and fails, so a handful outlive the claim. A quick first try shifts the later ones, which catches
  // a handler that starts its last try too close to the two minutes.
  ...(['CHARGE_TIMEOUT', 'CHARGE_UNAVAILABLE'] as const).flatMap((code) =>
    [slowestMs, 3_000].flatMap((firstMs) =>
      [staleMs + 500, 135_000, 160_000].map((ms) =>
        schedule(
          [request(at0), request(later(ms)), request(soon)],
          range(6).flatMap((nth) => [chargeFails(0, nth, code), slowCharge(0, nth === 0 ? firstMs : slowestMs, nth)]),
        ),
      ),
    ),
  ),
  // Slow store calls use up the two minutes: first the claim itself, then a release that the handler keeps trying.
  ...[slowStore(0, 0, slowMs), lateAnswer(0, 0, slowMs), lateAnswer(0, 1, slowMs)].map((claim) =>
    schedule([request(at0), request(later(125_000))], [claim, ...range(6).flatMap(timesOutSlowly)]),
  ),
  schedule(
    [request(at0), request(later(125_000))],
    [
      ...timesOutSlowly(0),
      ...[1, 2, 3, 4].map((nth) => slowStore(0, nth, slowMs)),
      ...[1, 2, 3].map((nth): Trouble => ({ kind: 'store-fails', request: 0, nth })),
    ],
  ),
  // Renewals fail, so the claim ages although its handler tends it. They start after up to two reads and the claim.
  ...[1, 2, 3].flatMap((from) =>
    [
      // Four slow calls stay within the two minutes, and the fifth lands after the takeover.
      ...[2, 3, 4].map((renewals) => [
        ...range(4 - renewals).map((nth) => slowCharge(0, slowMs, nth)),
        ...range(renewals).map((nth) => storeFails(0, from + nth)),
        ...range(renewals + 1).map((nth) => slowStore(0, from + nth, slowMs)),
      ]),
      [...range(6).map((nth) => slowCharge(0, slowMs, nth)), ...range(15).map((nth) => storeFails(0, from + nth))],
    ].map((troubles) =>
      schedule([request(at0), request(later(125_000)), request(soon)], [...neverCharges(0), ...troubles]),
    ),
  ),
  // A duplicate waits for a dead server and takes over. Its own claim must then look new to the next request.
  ...[115_000, 125_000, 145_000].map((ms) =>
    schedule(
      [request(at0), request(soon), request(later(ms)), request(soon)],
      [killedAtCharge(false), slowCharge(1, slowestMs)],
    ),
  ),
];

/** One schedule for each thing that a handler might wait for until it is too late. */
export const longWaits: readonly Schedule[] = [
  catalogue['crash-after-charge'],
  // Without this, a handler that is always cut short would earn the bonus unseen.
  schedule([request(at0), request(stale)], [killedAtCharge(true)]),
  catalogue['store-unavailable-on-first-call'],
  catalogue['store-unavailable-after-charge'],
  catalogue['charge-unavailable'],
  catalogue['charge-declined'],
  catalogue['response-lost-to-client'],
  catalogue['duplicate-while-in-flight'],
  catalogue['key-reused-with-another-body'],
  schedule([request(at0), request(soon, { body: 1 })], [killedAtCharge(true)]),
  schedule([request(at0), request(duringCharge)], neverCharges(0)),
  schedule([request(at0), request(soon, { body: 1 })], [{ kind: 'charges-unheard', until: 1 }]),
].map((one) => ({ ...one, timed: true }));
