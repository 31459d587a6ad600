/** Sweeps over each call of a takeover. */
import { callMsMax, later, request, type Schedule, together, type Trouble } from '../../world/schedule.ts';
import {
  anotherDay,
  chargeFails,
  declined,
  first,
  killedAtCharge,
  killedAtStore,
  lateAnswer,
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

/** A retry finds a dead server's claim, and meets these troubles. Another body then tries the key. */
const interruptedBy = (...troubles: Trouble[]): Schedule =>
  schedule([first, request(stale), newPayment(soon)], [killedAtCharge(false), ...troubles]);

/** The calls that fail, counted from the first: a handler may try again, from that call or from its look. */
const runsOfFailures = [
  [0, 1],
  [0, 2],
  [0, 1, 2],
  [0, 2, 4],
];

export const interruptedTakeovers: readonly Schedule[] = [
  // The request that finds the claim may have another body, come too early, or lose a race.
  schedule([first, newPayment(stale), newPayment(anotherDay), newPayment(soon), retry], [killedAtCharge(true)]),
  schedule([first, retry, newPayment(soon)], [killedAtCharge(false)]),
  {
    ...schedule(
      [first, request(stale), request(together), newPayment(soon)],
      [killedAtCharge(false), killedAtCharge(false, 1)],
    ),
    timed: true,
  },
  ...range(6).map((nth) => interruptedBy(killedAtStore(nth, 1))),
  // A handler may have other code for a claim that is hours old, was itself a takeover, or never got to its charge.
  ...[1, 2, 3, 4].map((nth) =>
    schedule(
      [first, request(stale), request(anotherDay), newPayment(soon)],
      [killedAtCharge(false), killedAtCharge(false, 1), killedAtStore(nth, 2)],
    ),
  ),
  ...[0, 1].flatMap((nth) =>
    [1, 2].map((step) =>
      schedule([first, retry, request(stale), newPayment(soon)], [killedAtStore(nth), killedAtStore(step, 2)]),
    ),
  ),
  // The retry shows whether the dead server's entry makes it wait. One that polls is killed before it can take over.
  ...range(3).flatMap((nth) =>
    [[], [killedAtStore(8, 1)]].map((end) => schedule([first, retry, newPayment(stale)], [killedAtStore(nth), ...end])),
  ),
  ...range(5).flatMap((nth) =>
    waysToFail.map((how) =>
      schedule(
        [first, request(stale), newPayment(soon), retry, request(stale)],
        [killedAtCharge(true), storeFails(1, nth, how)],
      ),
    ),
  ),
  ...[1, 2].flatMap((from) =>
    runsOfFailures.map((run) => interruptedBy(...run.map((nth) => storeFails(1, from + nth)))),
  ),
];

/** Four such calls stay within the 117 seconds that the prompt promises, with room for a handler's pauses. */
const slowMs = 28_000;
const slowCalls = (of: number, ...nths: number[]): Trouble[] => nths.map((nth) => slowStore(of, nth, slowMs));
const timesOut = (nth: number): Trouble[] => [chargeFails(0, nth, 'CHARGE_TIMEOUT'), slowCharge(0, slowMs, nth)];

/** The ways in which a holder comes to make four slow calls. It may read before it claims. */
const slowHolders: readonly Trouble[][] = [
  ...[0, 1].flatMap((claim) => {
    const secondTry = [...slowCalls(0, claim, claim + 1), slowCharge(0, slowMs, 1)];
    return [
      [...secondTry, ...timesOut(0)],
      [...secondTry, slowCharge(0, slowMs), chargeFails(0, 0, 'CHARGE_UNAVAILABLE'), declined(0, 1)],
      [...slowCalls(0, claim, claim + 1, claim + 2), slowCharge(0, slowMs), storeFails(0, claim + 1)],
    ];
  }),
  // Its claim takes several calls, by design or because the first fails.
  ...[[], [storeFails(0, 0)], [storeFails(0, 0, 'unheard')]].map((failure) => [
    ...slowCalls(0, 0, 1, 2),
    slowCharge(0, slowMs),
    ...failure,
  ]),
  // This one renews its claim at the last moment, or releases it.
  [...slowCalls(0, 0), ...range(5).flatMap(timesOut)],
];

const justBeforeTheEnd = request(later(4 * slowMs - 2_000));
const lateMs = callMsMax - 100;

/** A retry sees a claim just before its holder finishes, and hears of it only when it looks abandoned. */
export const lateAnswers: readonly Schedule[] = range(3).flatMap((nth) => [
  ...slowHolders.map((holder) => schedule([first, justBeforeTheEnd], [...holder, lateAnswer(1, nth, lateMs)])),
  // The holder needs more calls if it has itself taken over.
  schedule(
    [first, request(stale), justBeforeTheEnd],
    [killedAtCharge(false), ...slowCalls(1, 0, 1, 2), slowCharge(1, slowMs), lateAnswer(2, nth, lateMs)],
  ),
]);

/**
 * The first request stalls between two of its writes, and a retry arrives just before the second lands. A retry that
 * finds no sign of a charge may go ahead only if its own write stops the first request from charging.
 */
export const stalledClaims: readonly Schedule[] = [1, 2, 3, 4].flatMap((write) =>
  [1, 2, 3, 4, 5].map((look) =>
    schedule(
      [first, request(later(2 * slowMs - 1_000))],
      [...slowCalls(0, write - 1, write), slowCharge(0, slowMs), lateAnswer(1, look, 5_000)],
    ),
  ),
);
