/** Hand-written schedules for repeated writes, stale reads and expired items. */
import {
  anotherDay,
  duplicate,
  endings,
  first,
  killedAtCharge,
  lateAnswer,
  neverCharges,
  newPayment,
  nextDay,
  orders,
  range,
  retry,
  schedule,
  slowCharge,
  slowStore,
  soon,
  stale,
  storeFails,
} from '#content/families/payments/suite/schedules/building-blocks.ts';
import { processorDown, timeAfterTime } from '#content/families/payments/suite/schedules/directed-recoveries.ts';
import {
  after,
  duringCharge,
  later,
  request,
  type Schedule,
  together,
  type Trouble,
} from '#content/families/payments/world/schedule.ts';
import { dayMs, hourMs, minuteMs } from '#contract/time-units.ts';
import { lateMsMax } from '../world/service.ts';

const sentTwice = (of: number, nth: number, ms = 100): Trouble => ({ kind: 'sent-twice', request: of, nth, ms });

export const repeatedWrites: readonly Schedule[] = range(4).flatMap((nth) => [
  ...endings.map((ending) => schedule([first, retry, request(stale)], [sentTwice(0, nth), ...ending])),
  // A takeover, and the claim of a released or expired key, may each have code of their own.
  schedule([first, request(stale), newPayment(soon), retry], [killedAtCharge(true), sentTwice(1, nth)]),
  schedule([first, retry, retry], [...neverCharges(0), sentTwice(1, nth)]),
  ...[sentTwice(1, nth), storeFails(1, nth, 'unheard'), storeFails(1, nth)].map((trouble) =>
    schedule([first, nextDay, request(soon, { body: 1 })], [trouble]),
  ),
  ...(nth < 2 ? [timeAfterTime((of) => sentTwice(of, nth), processorDown)] : []),
  // Between the two attempts of a release, another request claims the key, or even pays.
  ...[[], [slowCharge(1, 29_000)]].map((slow) =>
    schedule(
      [first, request(later(20_000)), request(later(25_000)), retry],
      [...neverCharges(0), sentTwice(0, nth, 29_000), ...slow],
    ),
  ),
]);

export const staleReads: readonly Schedule[] = [1, 9].flatMap((writes) => {
  const behind: Trouble = { kind: 'stale-reads', writes };
  return [
    ...endings.flatMap((ending) =>
      [0, 1].flatMap((body) =>
        [after(1), duringCharge].map((arrives) =>
          schedule([first, request(arrives, { body }), request(after(1))], [behind, ...ending]),
        ),
      ),
    ),
    // A handler reads to find out whether its write took effect.
    ...range(3).flatMap((nth) =>
      [storeFails(0, nth, 'unheard'), sentTwice(0, nth), storeFails(1, nth)].map((trouble) =>
        schedule([first, request(after(1)), retry], [behind, trouble]),
      ),
    ),
    schedule([first, request(stale), duplicate, request(after(1))], [behind, killedAtCharge(true)]),
    schedule([first, request(nextDay.arrives), duplicate, request(after(1))], [behind]),
  ];
});

/** For the lesson: the retry's read misses the answer, or the claim too. */
export const quickRetries: readonly Schedule[] = [1, 9].map((writes) =>
  schedule([first, request(after(1))], [{ kind: 'stale-reads', writes }]),
);

export const expiredItems: readonly Schedule[] = [
  // Two requests find the same expired item, and only one may replace it.
  ...orders(5, [1, 2]).map((turns) =>
    schedule([first, nextDay, request(together, { body: 1 }), request(soon, { body: 1 })], [], turns),
  ),
  ...range(4).map((nth) => schedule([first, nextDay, request(together, { body: 1 })], [slowStore(2, nth, 100)])),
  // The item is still there just before the table must delete it, and then goes between two of a request's calls.
  schedule([first, newPayment({ kind: 'forgotten', ms: lateMsMax - hourMs })]),
  ...[0, minuteMs].map((marginMs) =>
    schedule(
      [first, request(later(dayMs + marginMs + lateMsMax - 10_000))],
      [killedAtCharge(true), lateAnswer(1, 0, 29_000)],
    ),
  ),
  ...endings.flatMap((ending) =>
    [0, 1].map((body) =>
      schedule(
        [first, request(anotherDay, { body }), request(after(dayMs - 1)), nextDay],
        [{ kind: 'prompt-deletion' }, ...ending],
      ),
    ),
  ),
];
