/**
 * Long schedules: one fault comes again and again, everything recovers, and payments must work as before. A handler's
 * variables end with its request, so a counter that never resets is in the store, for one key or for all.
 */
import { minuteMs } from '#contract/time-units.ts';
import {
  after,
  type Arrival,
  duringCharge,
  later,
  request,
  type RequestPlan,
  type Schedule,
  type Trouble,
} from '../../world/schedule.ts';
import {
  chargeFails,
  declined,
  duplicate,
  first,
  killedAtCharge,
  newPayment,
  nextDay,
  range,
  retry,
  schedule,
  slowCharge,
  soon,
  stale,
  storeFails,
} from './building-blocks.ts';

/** Enough to exceed a limit of ten. */
const repeats = 11;
const each = range(repeats);

/** A circuit breaker that closes again has done so by then. For its sake, most faults are minutes apart too. */
const recovered = after(15 * minuteMs);

/** The troubled payment, a new one, and all that a fallback mode might no longer tell apart. */
const fullService: RequestPlan[] = [
  request(recovered),
  retry,
  request(soon, { key: 'order-82' }),
  request(duringCharge, { key: 'order-82' }),
  request(soon, { key: 'order-82', body: 1 }),
];

const oneKey = (arrives: Arrival): RequestPlan[] => each.map(() => request(arrives));
const manyKeys = (arrives: Arrival): RequestPlan[] => each.map((of) => request(arrives, { key: `order-${81 - of}` }));
const recovering = (requests: RequestPlan[], troubles: Trouble[] = []): Schedule =>
  schedule([...requests, ...fullService], troubles);

/** Every request for one key meets the same trouble. */
export const timeAfterTime = (trouble: (of: number) => Trouble, ...others: Trouble[]): Schedule =>
  recovering(oneKey(stale), [...each.map(trouble), ...others]);

export const processorDown: Trouble = { kind: 'charges-down', until: repeats };

export const recoveries: readonly Schedule[] = [
  ...[processorDown, { kind: 'charges-unheard', until: repeats } as const].flatMap((outage) => [
    recovering(oneKey(stale), [outage]),
    // A burst, for a counter that looks only at the last seconds. All arrive before the first has failed.
    recovering(manyKeys(later(500)), [outage, ...each.map((of) => slowCharge(of, 6_000))]),
  ]),
  recovering(manyKeys(stale), each.map(declined)),
  timeAfterTime((of) => killedAtCharge(true, of)),
  timeAfterTime((of) => storeFails(of, 0)),
  timeAfterTime((of) => storeFails(of, 0, 'unheard')),
  ...[1, 2].map((nth) =>
    recovering(
      manyKeys(stale),
      each.map((of) => storeFails(of, nth)),
    ),
  ),
  // The client is the trouble: it loses answers, is impatient, sends another body, or uses one key every day.
  recovering(each.map(() => request(soon, { lost: true }))),
  recovering([first, ...oneKey(later(50))], [slowCharge(0, 600)]),
  recovering([first, ...each.map(() => newPayment(soon))]),
  recovering([first, ...range(6).map(() => request(nextDay.arrives))]),
  // One handler lives through all the faults: in its charges, its claim, its last write, or its polls.
  ...(['CHARGE_UNAVAILABLE', 'CHARGE_TIMEOUT'] as const).map((code) =>
    recovering(
      [first],
      range(6).map((nth) => chargeFails(0, nth, code, code === 'CHARGE_TIMEOUT')),
    ),
  ),
  ...range(3).map((from) =>
    recovering(
      [first],
      range(6).map((nth) => storeFails(0, from + nth)),
    ),
  ),
  recovering([first, duplicate], [slowCharge(0, 10_000), ...range(6).map((nth) => storeFails(1, 2 + nth))]),
];
