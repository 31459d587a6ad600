/// <reference lib="esnext.iterator" />
/**
 * Freezes everything a script can reach, whether through properties or only through syntax.
 *
 * Frozen prototypes have two measured costs, so keep both patterns out of the judge's hot paths: `list[list.length] =
 * x` takes eight times as long, and a function that spreads two lists into one loses its compiled code each time.
 * Freezing property by property instead would cost more, in `for`, spread and `Set`.
 */

/** Freezes the global object, the hidden intrinsics, the values behind getters, and everything reachable from them. */
export function freezeEverything(behindGetters: readonly unknown[]): void {
  freezeDeeply([globalThis, ...hiddenIntrinsics(), ...behindGetters]);
}

/** Freezes values with their prototypes, properties and accessors. Calls no getter. */
export function freezeDeeply(roots: readonly unknown[]): void {
  const found = new Set<object>();
  const pending: object[] = [];
  const visit = (value: unknown): void => {
    if ((typeof value !== 'object' && typeof value !== 'function') || value === null || found.has(value)) return;
    found.add(value);
    pending.push(value);
  };
  roots.forEach(visit);
  for (let object = pending.pop(); object; object = pending.pop()) {
    visit(Object.getPrototypeOf(object));
    for (const key of Reflect.ownKeys(object)) {
      const property = Reflect.getOwnPropertyDescriptor(object, key)!;
      visit(property.value);
      visit(property.get);
      visit(property.set);
    }
  }
  for (const object of found) Object.freeze(object);
}

/**
 * Objects that syntax or built-in functions return, and that no global name leads to. The walk finds their prototypes
 * from here.
 */
function hiddenIntrinsics(): unknown[] {
  const captured = {};
  Error.captureStackTrace(captured);
  const strict = (function () {
    // eslint-disable-next-line prefer-rest-params -- this very object holds %ThrowTypeError%
    return arguments;
  })() as unknown as object;
  return [
    function* () {},
    async function () {},
    async function* () {},
    (function* () {})(),
    (async function* () {})(),
    [].values(),
    new Map().entries(),
    new Set().values(),
    ''[Symbol.iterator](),
    ''.matchAll(/./g),
    // Iterator helpers, and the wrapper of foreign iterators.
    [].values().map((one: unknown) => one),
    Iterator.from({ next: () => ({ done: true, value: undefined }) }),
    // %ThrowTypeError%
    Reflect.getOwnPropertyDescriptor(strict, 'callee')?.get,
    // The getter and the setter that all captured stacks share.
    captured,
    Promise.prototype,
    new Proxy({}, {}),
  ];
}
