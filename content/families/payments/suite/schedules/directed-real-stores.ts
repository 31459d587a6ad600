/** Hand-written schedules for a real store, where handlers choose their format and work out times to live. */
import {
  after,
  type Arrival,
  at0,
  dayMs,
  duringCharge,
  later,
  request,
  type RequestPlan,
  type Schedule,
  staleMs,
  together,
  type Trouble,
} from '../../world/schedule.ts';
import {
  anotherDay,
  chargeFails,
  claimedAgain,
  declined,
  killedAtCharge,
  killedAtStore,
  nearlyADay,
  neverCharges,
  nextDay,
  range,
  schedule,
  slowCharge,
  slowStore,
  soon,
  stale,
  storeFails,
} from './building-blocks.ts';

const [first, retry, duplicate] = [request(at0), request(soon), request(duringCharge)];
const lastMinute = after(dayMs - 1);
const overdue = request({ kind: 'overdue' }, { body: 1 });
const newPayment = (arrives: Arrival): RequestPlan => request(arrives, { body: 1 });

/** The ways in which a first request can end. Each may write with a time to live of its own. */
export const endings: readonly Trouble[][] = [[], [declined(0)], neverCharges(0), [killedAtCharge(true)]];

export const expiryWithTolerance: readonly Schedule[] = [
  ...endings.flatMap((ending) => [
    schedule([first, nextDay, newPayment(soon), retry], ending),
    schedule([first, request(nextDay.arrives), retry], ending),
    schedule([first, request(stale), request(lastMinute)], ending),
    schedule([first, request(stale), nextDay], ending),
    schedule([first, request(nearlyADay, { body: 1 })], ending),
  ]),
  ...endings.slice(0, 2).map((ending) => schedule([first, request(later(dayMs - 1_500))], ending)),
  // After a release, the next claim has 24 hours of its own.
  schedule([first, newPayment(anotherDay), newPayment(later(dayMs - 60_000))], neverCharges(0)),
  // The date has changed, and so has a downstream key that depends on it.
  schedule([first, request(anotherDay)], [{ kind: 'charges-unheard', until: 1 }]),
  // Neither a retry, nor another body, nor a takeover gives the key more time.
  schedule([first, request(anotherDay), newPayment(soon), overdue]),
  ...[[], [declined(0)], neverCharges(1), ...range(5).map((nth) => [storeFails(1, nth + 1)])].map((ending) =>
    schedule([first, request(anotherDay), overdue], [killedAtCharge(true), ...ending]),
  ),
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

const hows = [undefined, 'unheard', 'turned-away'] as const;

export const unknownWrites: readonly Schedule[] = [
  ...range(4).flatMap((nth) =>
    hows.flatMap((how) => [
      schedule([first, retry, request(stale), retry], [storeFails(0, nth, how)]),
      // A request that cleans up after its failure must spare the first one's answer, and its claim.
      schedule([first, retry, retry], [storeFails(1, nth, how)]),
      schedule([first, duplicate, request(later(20_000))], [slowCharge(0, 29_000), storeFails(1, nth, how)]),
      // Two claims from the same millisecond differ only if they hold an id.
      schedule([first, request(together), request(later(20_000))], [slowCharge(0, 29_000), storeFails(1, nth, how)]),
      schedule([first, request(stale), retry, request(stale)], [killedAtCharge(true), storeFails(1, nth, how)]),
    ]),
  ),
  ...range(4).flatMap((nth) => [
    schedule([first, newPayment(soon), retry], [storeFails(1, nth)]),
    schedule([first, retry, request(stale)], [declined(0), storeFails(0, nth, 'unheard')]),
    // A decline cannot be stored, however often the handler tries, so the next one builds it again.
    schedule([first, request(stale)], [declined(0), ...range(9).map((again) => storeFails(0, nth + again))]),
    // The call that should find out what happened fails too.
    schedule([first, retry, retry], [storeFails(1, nth), storeFails(1, nth + 1)]),
    schedule([first, retry, request(stale)], [storeFails(0, nth, 'unheard'), storeFails(0, nth + 1)]),
    // A takeover fails, while another succeeds.
    schedule(
      [first, request(stale), request(together), request(later(20_000))],
      [killedAtCharge(true), slowCharge(1, 29_000), storeFails(2, nth)],
    ),
    // A release takes effect unheard. Before the handler repeats it, another request has the key.
    schedule(
      [first, request(later(20_000)), request(later(25_000)), retry],
      [...neverCharges(0), storeFails(0, nth + 1, 'unheard'), slowStore(0, nth + 2, 29_000), slowCharge(1, 29_000)],
    ),
  ]),
  ...(['start', 'charge'] as const).flatMap((from) =>
    (['unheard', 'turned-away'] as const).map((how): Schedule => ({
      ...schedule([first, request(stale), retry], [{ kind: 'store-down', from, until: 1, how }]),
      timed: true,
    })),
  ),
];

/** A second request may come by the key in code of its own: from a dead server, after a release, or on the next day. */
const secondClaims: readonly (readonly [RequestPlan, Trouble[]])[] = [
  [request(stale), [killedAtCharge(false)]],
  [duplicate, claimedAgain],
  [request(nextDay.arrives), []],
];

export const laterClaims: readonly Schedule[] = [
  ...secondClaims.flatMap(([second, before]) =>
    [
      [declined(1)],
      neverCharges(1),
      range(9).map((nth) => chargeFails(1, nth, 'CHARGE_TIMEOUT', true)),
      [{ kind: 'killed', request: 1, on: 'charge', nth: 0, applied: true } as const],
      ...range(3).map((nth) => [storeFails(1, nth + 2, 'unheard')]),
    ].map((ending) => schedule([first, second, retry, newPayment(stale), retry, nextDay], [...before, ...ending])),
  ),
  // The claim is as old as it can be without any rounding making it abandoned.
  schedule([first, request(later(staleMs - 1_500))], [killedAtCharge(true)]),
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
];

const affixes = ['lock', 'claim', 'lease', 'result', 'response', 'hash'];

export const ownFormats: readonly Schedule[] = [
  // A retry overtakes every write that the first request has not awaited.
  ...endings.slice(0, 3).map((ending) => schedule([first, request(after(0))], ending, [1, 1, 1, 1, 1, 1])),
  // One payment's key looks like a second entry of another's.
  ...[
    (word: string) => `order-81:${word}`,
    (word: string) => `order-81#${word}`,
    (word: string) => `${word}:order-81`,
    (word: string) => `${word}#order-81`,
  ].map((keyWith) => schedule([...affixes.map((word) => request(soon, { key: keyWith(word) })), retry, retry])),
  ...range(4).flatMap((nth) => [
    // A retry dies, perhaps with a lock, after the answer was stored.
    schedule([first, retry, retry], [{ kind: 'killed', request: 1, on: 'store', nth, applied: true }]),
    // The first request finishes between two calls of the second.
    ...[0, 1].map((body) => schedule([first, request(duringCharge, { body }), retry], [slowStore(1, nth, 1_000)])),
  ]),
];
