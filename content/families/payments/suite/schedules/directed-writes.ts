/** Hand-written schedules for store calls that fail, or that land late. */
import { after, duringCharge, later, request, type Schedule, together } from '../../world/schedule.ts';
import {
  declined,
  duplicate,
  endings,
  first,
  killedAtCharge,
  killedAtStore,
  neverCharges,
  newPayment,
  range,
  retry,
  schedule,
  slowCharge,
  slowStore,
  soon,
  stale,
  storeFails,
  waysToFail,
} from './building-blocks.ts';

export const failedWrites: readonly Schedule[] = [
  ...range(4).flatMap((nth) =>
    waysToFail.flatMap((how) => [
      schedule([first, retry, request(stale), retry], [storeFails(0, nth, how)]),
      // A request that cleans up after its failure must spare the first one's answer, and its claim.
      schedule([first, retry, retry], [storeFails(1, nth, how)]),
      schedule([first, duplicate, request(later(20_000))], [slowCharge(0, 29_000), storeFails(1, nth, how)]),
      // Two claims from the same millisecond differ only if they hold an id.
      schedule([first, request(together), request(later(20_000))], [slowCharge(0, 29_000), storeFails(1, nth, how)]),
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

/** Just short of the "seconds" after which a handler may answer without its write. */
const lateMs = 900;
const atOnce = request(after(0));
const answeredEndings = endings.slice(0, 3);

export const lateWrites: readonly Schedule[] = [
  // A retry overtakes every write that the first request has not awaited.
  ...answeredEndings.map((ending) => schedule([first, atOnce], ending, [1, 1, 1, 1, 1, 1])),
  ...[1, 2, 3, 4, 5].flatMap((nth) => [
    // The handler's own later calls overtake one, and so does the retry.
    ...answeredEndings.map((ending) => schedule([first, atOnce, retry], [slowStore(0, nth, lateMs), ...ending])),
    // A takeover may store its answer in code of its own.
    schedule([first, request(stale), atOnce], [killedAtCharge(true), slowStore(1, nth + 1, lateMs)]),
    // A duplicate comes between two of the handler's last writes.
    schedule([first, request(later(500))], [slowStore(0, nth, lateMs)]),
    // The answer overtakes a renewal of the claim.
    schedule([first, request(stale)], [slowCharge(0, 29_000), slowStore(0, nth, 29_000)]),
  ]),
  ...range(4).flatMap((nth) => [
    // A retry dies, perhaps with a lock, after the answer was stored.
    schedule([first, retry, retry], [killedAtStore(nth, 1)]),
    // The first request finishes between two calls of the second.
    ...[0, 1].map((body) => schedule([first, request(duringCharge, { body }), retry], [slowStore(1, nth, 1_000)])),
  ]),
];
