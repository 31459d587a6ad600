/** Hand-written schedules in which one payment's key looks like the name of another's entry. */
import { duringCharge, request, type RequestPlan, type Schedule } from '../../world/schedule.ts';
import { declined, duplicate, first, neverCharges, range, retry, schedule, soon } from './building-blocks.ts';

const affixes = ['lock', 'claim', 'lease', 'result', 'response', 'hash'];

/** A handler that encodes its names itself shows nothing from which to derive a key, so these try the usual ones. */
const guessed: readonly string[][] = [
  ...[':', '#'].flatMap((separator) => [
    affixes.map((word) => `order-81${separator}${word}`),
    affixes.map((word) => `${word}${separator}order-81`),
  ]),
  ['-', '_', '.', '/'].flatMap((separator) => [`order-81${separator}lock`, `lock${separator}order-81`]),
];

/** If the handler's names cannot clash, this is an ordinary payment. */
const clashing = (clash: number, arrives = soon): RequestPlan =>
  request(arrives, { key: `order-${70 + clash}`, clash });

export const neighbours: readonly Schedule[] = [
  ...guessed.map((keys) => schedule([...keys.map((key) => request(soon, { key })), retry, retry])),
  // The first requests show how the handler names its entries. Either key of a clashing pair may come first.
  ...range(6).map((one) => {
    const other = one % 2 === 0 ? one + 1 : one - 1;
    return schedule([first, duplicate, clashing(one), clashing(other), clashing(one), clashing(other)]);
  }),
  ...[0, 1].flatMap((one) => [
    // Some entries exist only during a charge, or only after a failure.
    schedule([first, clashing(one), clashing(1 - one, duringCharge), clashing(one), clashing(1 - one)]),
    ...[
      [declined(0), declined(1)],
      [...neverCharges(0), ...neverCharges(1)],
    ].map((ending) => schedule([first, clashing(one), clashing(1 - one), clashing(one)], ending)),
  ]),
];
