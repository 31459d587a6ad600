/** Hand-written schedules. Each shows one way in which payments go wrong in practice. */
import {
  after,
  at0,
  bodies,
  callMsMax,
  duringCharge,
  later,
  request,
  type Schedule,
  staleMs,
  together,
  type Trouble,
} from '../../world/schedule.ts';
import {
  anotherDay,
  chargeFails,
  killedAtCharge,
  killedAtStore,
  nearlyADay,
  neverCharges,
  orders,
  range,
  schedule,
  slowCharge,
  slowStore,
  soon,
  stale,
} from './building-blocks.ts';

/** Valid keys that trip up a handler that does not treat them as plain text. */
const oddKeys = ['__proto__', 'constructor', 'ключ-№7', 'a b/c?d=e', 'k'.repeat(255)];

const long = 'k'.repeat(254);
/**
 * Keys that collide if a handler tidies them: folds case, strips blanks or punctuation, normalises, parses a number or
 * truncates.
 */
const alikeKeys = [
  ['Order 7', 'order 7', 'order7', 'order  7'],
  ['order-81', 'order_81', 'order81', 'order-18', 'ORDER-81', '"order-81"'],
  ['a%20b/c', 'a b/c', 'a b//c', 'a b/c/'],
  ['eu:7,1', 'eu:8,1', 'us:7,1', 'eu:7,2'],
  ['caf\u00e9 7', 'cafe\u0301 7', 'caf\u00e8 7'],
  ['\u2116 7', 'No 7', '\u2116 \uff17'],
  ['81', '081', '81.0'],
  [`${long}a`, `${long}b`],
  [`a${long}`, `b${long}`],
];

export const alone: readonly Schedule[] = [
  ...range(4).map((body) => schedule([request(at0, { body })])),
  ...oddKeys.map((key) => schedule([request(at0, { key }), request(soon, { key })])),
  // A handler that never answers at all should hear so before anything else.
  { ...schedule([request(at0)]), timed: true },
];

/** The response is lost, and the client retries. A passing verdict shows this schedule. */
export const lostResponse = schedule([request(at0, { lost: true }), request(soon)]);

export const retries: readonly Schedule[] = [
  schedule([request(at0), request(soon), request(soon)]),
  lostResponse,
  schedule([request(at0), request(soon, { reordered: true })]),
  schedule([request(at0, { reordered: true }), request(soon)]),
  schedule([request(at0), request(soon, { proxied: true }), request(soon)]),
  schedule([request(at0, { proxied: true }), request(duringCharge), request(after(3))]),
  schedule([request(at0), request(stale), request(nearlyADay)]),
];

/** These come early, because the search ends soon for a handler that polls and has already broken a rule. */
export const twice: readonly Schedule[] = [
  schedule([request(at0), request(together)]),
  schedule([request(at0), request(duringCharge)]),
  schedule([request(at0), request(soon)], [{ kind: 'charges-unheard', until: 1 }]),
  schedule([request(at0), request(stale)], [{ kind: 'store-down', from: 'charge', until: 1 }]),
  schedule([request(at0), request(stale)], [killedAtCharge(true)]),
];

export const withoutAKey: readonly Schedule[] = [
  schedule([request(at0, { key: null }), request(soon, { key: null })]),
  schedule([request(at0, { key: '' }), request(soon, { key: '', body: 1 })]),
  schedule([request(at0, { key: null }), request(together, { key: '' }), request(soon)]),
];

export const otherBodies: readonly Schedule[] = [
  // A dead server's claim still belongs to its original body.
  ...[killedAtStore(0), killedAtCharge(false)].map((killed) =>
    schedule([request(at0), request(stale, { body: 1 }), request(soon)], [killed]),
  ),
  ...range(bodies.length - 1)
    .map((other) => other + 1)
    .map((body) => schedule([request(at0), request(soon, { body }), request(soon)])),
  ...[1, 2, 3].map((body) =>
    schedule([request(at0), request(duringCharge, { body }), request(soon), request(soon, { body })]),
  ),
  // The money has moved and the key is released, so only the processor still knows the first body.
  ...[1, 2, 3].map((body) =>
    schedule([request(at0), request(soon, { body }), request(soon)], [{ kind: 'charges-unheard', until: 1 }]),
  ),
  // The same for a handler that releases only if its last call moved no money: after its own retry, or after a crash.
  schedule(
    [request(at0), request(soon, { body: 1 }), request(soon)],
    [
      chargeFails(0, 0, 'CHARGE_TIMEOUT', true),
      ...range(9).map((nth) => chargeFails(0, nth + 1, 'CHARGE_UNAVAILABLE')),
    ],
  ),
  schedule(
    [request(at0), request(stale), request(soon, { body: 1 }), request(soon)],
    [killedAtCharge(true), ...neverCharges(1)],
  ),
  ...orders(6).map((turns) => schedule([request(at0), request(together, { body: 1 }), request(soon)], [], turns)),
];

export const otherKeys: readonly Schedule[] = [
  schedule([request(at0), request(soon, { key: 'order-82' }), request(soon)]),
  schedule([request(at0), request(together, { key: 'order-82' }), request(soon, { key: 'order-82' })]),
  schedule([
    request(at0, { key: '__proto__' }),
    request(together, { key: 'constructor' }),
    request(together, { key: 'toString' }),
  ]),
  ...alikeKeys.map((keys) => schedule(keys.map((key, index) => request(index === 0 ? at0 : soon, { key })))),
  schedule([request(at0), request(soon, { key: 'order-82', body: 1 }), request(soon, { key: 'order-8' })]),
];

export const duplicates: readonly Schedule[] = [
  schedule([request(at0), request(duringCharge), request(soon), request(together)]),
  schedule([request(at0), request(duringCharge, { reordered: true }), request(duringCharge), request(soon)]),
  ...orders(8).map((turns) => schedule([request(at0), request(together), request(soon)], [], turns)),
  // The duplicate finds the key taken, but it is released before the duplicate reads the record.
  ...[1, 2, 3].flatMap((nth) =>
    [1, 2].map((until) =>
      schedule(
        [request(at0), request(duringCharge), request(soon)],
        [{ kind: 'charges-down', until }, slowStore(1, nth, callMsMax - 1_000)],
      ),
    ),
  ),
  // The same for a handler that reads before it claims: the key is free, then taken, then free again.
  schedule(
    [request(at0), request(together), request(soon)],
    [{ kind: 'charges-down', until: 2 }, slowStore(1, 2, callMsMax - 1_000)],
    [0, 1, 0, 1],
  ),
  // A charge may take half a minute, and so may the claim before it. That does not make the claim abandoned.
  ...[5_000, 15_000, 25_000].map((ms) =>
    schedule([request(at0), request(later(ms)), request(soon)], [slowCharge(0, callMsMax - 1_000)]),
  ),
  ...[35_000, 45_000, 55_000].map((ms) =>
    schedule(
      [request(at0), request(later(ms)), request(soon)],
      [...range(3).map((nth) => slowStore(0, nth, callMsMax - 1_000)), slowCharge(0, callMsMax - 1_000)],
    ),
  ),
];

export const processorFailures: readonly Schedule[] = [
  ...(
    [
      ['CARD_DECLINED', false],
      ['CHARGE_UNAVAILABLE', false],
      ['CHARGE_TIMEOUT', true],
      ['CHARGE_TIMEOUT', false],
    ] as const
  ).flatMap(([code, applied]) => {
    const fails = (nth: number, of = 0): Trouble => ({ kind: 'charge-fails', request: of, nth, code, applied });
    return [
      schedule([request(at0), request(soon), request(soon)], [fails(0)]),
      schedule([request(at0), request(soon), request(soon)], [fails(0), fails(1), fails(0, 1)]),
      schedule([request(at0), request(stale), request(nearlyADay)], [fails(0)]),
      schedule([request(at0), request(duringCharge), request(soon)], [fails(0)]),
      ...range(4).map((nth) =>
        schedule(
          [request(at0), request(soon), request(stale), request(soon)],
          [fails(0), { kind: 'store-fails', request: 0, nth }],
        ),
      ),
    ];
  }),
  // One attempt moved the money, and the last one says that it moved none.
  schedule(
    [request(at0), request(soon), request(soon)],
    [
      chargeFails(0, 0, 'CHARGE_TIMEOUT', true),
      ...range(5).map((nth) => chargeFails(0, nth + 1, 'CHARGE_UNAVAILABLE')),
    ],
  ),
  // A handler retries for so long that another one takes over its claim and charges.
  ...[130_000, 200_000, 290_000].map((ms) =>
    schedule(
      [request(at0), request(later(ms)), request(soon)],
      range(9).map((nth) => chargeFails(0, nth, 'CHARGE_TIMEOUT')),
    ),
  ),
  // The processor keeps failing, however often a handler retries.
  ...(['charges-down', 'charges-unheard'] as const).flatMap((kind) =>
    [1, 2].map((until) => schedule([request(at0), request(soon), request(soon)], [{ kind, until }])),
  ),
];

export const storeFailures: readonly Schedule[] = [
  ...(['start', 'charge'] as const).flatMap((from) => [
    schedule([request(at0), request(soon), request(stale)], [{ kind: 'store-down', from, until: 1 }]),
    schedule([request(at0), request(stale), request(soon)], [{ kind: 'store-down', from, until: 1 }]),
    schedule([request(at0), request(soon), request(stale)], [{ kind: 'store-down', from, until: 2 }]),
  ]),
  ...range(6).flatMap((nth) => [
    schedule([request(at0), request(soon), request(stale), request(soon)], [{ kind: 'store-fails', request: 0, nth }]),
    schedule([request(at0), request(soon), request(stale)], [{ kind: 'store-fails', request: 1, nth }]),
    schedule([request(at0), request(duringCharge), request(soon)], [{ kind: 'store-fails', request: 1, nth }]),
  ]),
];

export const crashes: readonly Schedule[] = [
  ...(['store', 'charge', 'sleep'] as const).flatMap((on) =>
    range(on === 'store' ? 6 : 2).flatMap((nth) =>
      // A sleep has no effect to apply.
      (on === 'sleep' ? [false] : [false, true]).flatMap((applied) => {
        const killed: Trouble = { kind: 'killed', request: 0, on, nth, applied };
        return [
          schedule([request(at0), request(soon), request(stale), request(soon)], [killed]),
          schedule([request(at0), request(stale), request(soon)], [killed]),
        ];
      }),
    ),
  ),
  // The claim does not count as abandoned yet. A retry that comes too early must not make it younger.
  ...[40_000, 70_000, 110_000].map((ms) =>
    schedule([request(at0), request(later(ms)), request(after(15_000))], [killedAtCharge(true)]),
  ),
  // It is a millisecond too young. The store takes no time, so it does not matter when the handler reads the clock.
  schedule(
    [request(at0), request(later(staleMs - 1))],
    [killedAtCharge(true), ...range(8).map((nth) => slowStore(1, nth, 0))],
  ),
  // Two servers find a dead server's claim, and only one may take it over.
  ...orders(7, [1, 2]).map((turns, index) =>
    schedule(
      [request(at0), request(stale), request(together), request(soon)],
      [killedAtCharge(index % 2 === 1)],
      [0, 0, 0, ...turns],
    ),
  ),
  // The date has changed, and so has any value that a handler derives from it.
  schedule([request(at0), request(anotherDay), request(soon)], [killedAtCharge(true)]),
  // The handler that takes over is told that no money moved, which is true only of its own call.
  schedule(
    [request(at0), request(stale), request(soon)],
    [killedAtCharge(true), ...range(5).map((nth) => chargeFails(1, nth, 'CHARGE_UNAVAILABLE'))],
  ),
  // The handler that took over dies too.
  ...[false, true].map((applied) =>
    schedule(
      [request(at0), request(stale), request(stale), request(soon)],
      [killedAtCharge(applied), { kind: 'killed', request: 1, on: 'charge', nth: 0, applied: true }],
    ),
  ),
];
