/** The building blocks of the directed schedules. */
import { hourMs } from '#contract/time-units.ts';
import {
  after,
  type Arrival,
  at0,
  callMsMax,
  duringCharge,
  request,
  type RequestPlan,
  type Schedule,
  staleMs,
  type StoreFailure,
  toleranceMs,
  type Trouble,
} from '../../world/schedule.ts';

/** A schedule, by default with no troubles and no fixed turns. */
export const schedule = (requests: RequestPlan[], troubles: Trouble[] = [], turns: number[] = []): Schedule => ({
  requests,
  troubles,
  turns,
});

/** The client's usual delay before a retry. */
export const soon = after(10_000);
/** Late enough to take over an abandoned claim. */
export const stale = after(staleMs + 30_000);
/** Within the key's 24 hours, and after midnight. */
export const anotherDay = after(9 * hourMs);
/** Within the key's 24 hours, but only just. */
export const nearlyADay = after(86_100_000);

/** The integers from 0 to `count` − 1. */
export const range = (count: number): number[] => Array.from({ length: count }, (_, index) => index);

/**
 * Every interleaving of two handlers over `steps` steps. By symmetry, the first handler always takes the first step.
 */
export const orders = (steps: number, [first, second]: [number, number] = [0, 1]): number[][] =>
  range(2 ** (steps - 1)).map((bits) => [
    first,
    ...range(steps - 1).map((step) => ((bits >> (steps - 2 - step)) & 1 ? second : first)),
  ]);

/** The `nth` charge of request `of` fails. With `applied`, the money moves anyway. */
export function chargeFails(
  of: number,
  nth: number,
  code: 'CHARGE_TIMEOUT' | 'CHARGE_UNAVAILABLE',
  applied = false,
): Trouble {
  return { kind: 'charge-fails', request: of, nth, code, applied };
}
/** The handler of request `of` is killed at its first charge. With `applied`, the money has moved. */
export function killedAtCharge(applied: boolean, of = 0): Trouble {
  return { kind: 'killed', request: of, on: 'charge', nth: 0, applied };
}
/** The handler of request `of` is killed after its `nth` store call has taken effect. */
export function killedAtStore(nth: number, of = 0): Trouble {
  return { kind: 'killed', request: of, on: 'store', nth, applied: true };
}
/** The `nth` charge of request `of` takes `ms`. */
export function slowCharge(of: number, ms: number, nth = 0): Trouble {
  return { kind: 'slow', request: of, on: 'charge', nth, ms };
}
/** The `nth` store call of request `of` takes `ms`. */
export function slowStore(of: number, nth: number, ms: number): Trouble {
  return { kind: 'slow', request: of, on: 'store', nth, ms };
}
/** The `nth` store call of request `of` takes effect, and its answer takes `ms`. */
export function lateAnswer(of: number, nth: number, ms: number): Trouble {
  return { kind: 'late-answer', request: of, nth, ms };
}
/** Every way in which a store call can fail. */
export const waysToFail = [undefined, 'unheard', 'turned-away'] as const;
/** The `nth` store call of request `of` fails. */
export function storeFails(of: number, nth: number, how?: StoreFailure): Trouble {
  return { kind: 'store-fails', request: of, nth, ...(how && { how }) };
}
/** The card is declined in the `nth` charge of request `of`. */
export function declined(of: number, nth = 0): Trouble {
  return { kind: 'charge-fails', request: of, nth, code: 'CARD_DECLINED', applied: false };
}
/** However often request `of` tries, the processor is unavailable. */
export const neverCharges = (of: number): Trouble[] =>
  range(9).map((nth) => chargeFails(of, nth, 'CHARGE_UNAVAILABLE'));

/** A new payment under the old key, once a real store must have freed it. */
export const nextDay = request({ kind: 'forgotten', ms: toleranceMs + 1_000 }, { body: 1 });

/** The first request releases the key while its duplicate reads the record, so the duplicate claims it at a second try. */
export const claimedAgain: Trouble[] = [...neverCharges(0), slowStore(1, 1, callMsMax - 1_000)];

/** The ways in which a first request can end. Each may write with a time to live of its own. */
export const endings: readonly Trouble[][] = [[], [declined(0)], neverCharges(0), [killedAtCharge(true)]];

export const first = request(at0);
export const retry = request(soon);
export const duplicate = request(duringCharge);
export const newPayment = (arrives: Arrival): RequestPlan => request(arrives, { body: 1 });
