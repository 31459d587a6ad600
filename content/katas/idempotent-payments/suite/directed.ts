/** Schedules written by hand: each names a way in which payments go wrong in practice. */
import {
  after, at0, bodies, callMsMax, dayMs, duringCharge, forgotten, later, request, type RequestPlan, type Schedule, staleMs, together, type Trouble,
} from './schedule.ts'; // prettier-ignore

const schedule = (requests: RequestPlan[], troubles: Trouble[] = [], turns: number[] = []): Schedule => ({
  requests,
  troubles,
  turns,
});

/** When a client tries again. */
const soon = after(10_000);
/** When a claim that was left behind may be taken over. */
const stale = after(staleMs + 30_000);
/** Within the key's 24 hours, and after midnight. */
const anotherDay = after(9 * 3_600_000);
/** Within the key's 24 hours, but only just. */
const nearlyADay = after(86_100_000);

const range = (count: number): number[] => Array.from({ length: count }, (_, index) => index);

/** Every order of so many steps of two handlers; by symmetry the first step is the first handler's. */
const orders = (steps: number, [first, second]: [number, number] = [0, 1]): number[][] =>
  range(2 ** (steps - 1)).map((bits) => [
    first,
    ...range(steps - 1).map((step) => ((bits >> (steps - 2 - step)) & 1 ? second : first)),
  ]);

/** Keys that are text like any other, and trip up whoever thinks otherwise. */
const oddKeys = ['__proto__', 'constructor', 'ключ-№7', 'a b/c?d=e', 'k'.repeat(255)];

const long = 'k'.repeat(254);
/** Keys that become one where somebody tidies them up: folds case, drops blanks or signs, normalises, reads a number, cuts. */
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
];

/** The response is lost on its way, and the client retries: a pass shows this one. */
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

export const withoutAKey: readonly Schedule[] = [
  schedule([request(at0, { key: null }), request(soon, { key: null })]),
  schedule([request(at0, { key: '' }), request(soon, { key: '', body: 1 })]),
  schedule([request(at0, { key: null }), request(together, { key: '' }), request(soon)]),
];

export const otherBodies: readonly Schedule[] = [
  // What a dead server left behind is that body's all the same.
  ...[killedAtStore(0), killedAtCharge(false), killedAtCharge(true)].map((killed) =>
    schedule([request(at0), request(stale, { body: 1 }), request(soon)], [killed]),
  ),
  ...range(bodies.length - 1)
    .map((other) => other + 1)
    .map((body) => schedule([request(at0), request(soon, { body }), request(soon)])),
  ...[1, 2, 3].map((body) =>
    schedule([request(at0), request(duringCharge, { body }), request(soon), request(soon, { body })]),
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
  schedule([request(at0), request(duringCharge), request(soon)]),
  schedule([request(at0), request(duringCharge, { reordered: true }), request(duringCharge), request(soon)]),
  ...orders(8).map((turns) => schedule([request(at0), request(together), request(soon)], [], turns)),
  // The key was taken when the duplicate wanted it, and is released before the duplicate looks whose it is.
  ...[1, 2, 3].flatMap((nth) =>
    [1, 2].map((until) =>
      schedule(
        [request(at0), request(duringCharge), request(soon)],
        [{ kind: 'charges-down', until }, slowStore(1, nth, callMsMax - 1_000)],
      ),
    ),
  ),
  // The same for whoever looks before he claims: nothing was there, then the key was taken, and now it is free again.
  schedule(
    [request(at0), request(together), request(soon)],
    [{ kind: 'charges-down', until: 2 }, slowStore(1, 2, callMsMax - 1_000)],
    [0, 1, 0, 1],
  ),
  // A charge may take half a minute, and the claim before it as long: it is not left behind for that.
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
  // Somebody tries for so long that his claim is taken over, and paid.
  ...[130_000, 200_000, 290_000].map((ms) =>
    schedule(
      [request(at0), request(later(ms)), request(soon)],
      range(9).map((nth) => chargeFails(0, nth, 'CHARGE_TIMEOUT')),
    ),
  ),
  // However often a handler tries.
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
      [false, true].flatMap((applied) => {
        const killed: Trouble = { kind: 'killed', request: 0, on, nth, applied };
        return [
          schedule([request(at0), request(soon), request(stale), request(soon)], [killed]),
          schedule([request(at0), request(stale), request(soon)], [killed]),
        ];
      }),
    ),
  ),
  // The claim is not left behind yet.
  ...[40_000, 70_000, 110_000].map((ms) =>
    schedule([request(at0), request(later(ms)), request(soon)], [killedAtCharge(true)]),
  ),
  // Two servers find the claim of a third, which died, and only one may take it.
  ...[false, true].flatMap((applied) =>
    orders(7, [1, 2]).map((turns) =>
      schedule(
        [request(at0), request(stale), request(together), request(soon)],
        [killedAtCharge(applied)],
        [0, 0, 0, ...turns],
      ),
    ),
  ),
  // The day is another one, and so is whatever was made of the date.
  schedule([request(at0), request(anotherDay), request(soon)], [killedAtCharge(true)]),
  // The one that takes it over is told that no money moved: none did this time.
  schedule(
    [request(at0), request(stale), request(soon)],
    [killedAtCharge(true), ...range(5).map((nth) => chargeFails(1, nth, 'CHARGE_UNAVAILABLE'))],
  ),
  // The one that took it over dies, too.
  ...[false, true].map((applied) =>
    schedule(
      [request(at0), request(stale), request(stale), request(soon)],
      [killedAtCharge(applied), { kind: 'killed', request: 1, on: 'charge', nth: 0, applied: true }],
    ),
  ),
];

export const expiry: readonly Schedule[] = [
  schedule([request(at0), request(nearlyADay)]),
  schedule([request(at0), request(forgotten, { body: 1 }), request(soon, { body: 1 })]),
  schedule([request(at0), request(forgotten), request(soon)]),
  schedule([request(at0), request(forgotten, { body: 2 })], [killedAtCharge(true)]),
  // The key was taken when the second one wanted it, and expires before that one looks whose it is.
  schedule([request(at0), request(later(dayMs - 10_000))], [killedAtCharge(false), slowStore(1, 1, callMsMax - 1_000)]),
  schedule(
    [request(at0), request(soon), request(forgotten, { body: 1 })],
    [{ kind: 'charge-fails', request: 0, nth: 0, code: 'CARD_DECLINED', applied: false }],
  ),
];

function chargeFails(of: number, nth: number, code: 'CHARGE_TIMEOUT' | 'CHARGE_UNAVAILABLE', applied = false): Trouble {
  return { kind: 'charge-fails', request: of, nth, code, applied };
}
function killedAtCharge(applied: boolean): Trouble {
  return { kind: 'killed', request: 0, on: 'charge', nth: 0, applied };
}
/** When the store has carried the call out. */
function killedAtStore(nth: number): Trouble {
  return { kind: 'killed', request: 0, on: 'store', nth, applied: true };
}
function slowCharge(of: number, ms: number): Trouble {
  return { kind: 'slow', request: of, on: 'charge', nth: 0, ms };
}
function slowStore(of: number, nth: number, ms: number): Trouble {
  return { kind: 'slow', request: of, on: 'store', nth, ms };
}
