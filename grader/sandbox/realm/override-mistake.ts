/**
 * If a prototype is frozen, `o.toString = f` fails for every object that inherits from it, because assignment respects
 * an inherited read-only property. This is ECMAScript's "override mistake". Ordinary code assigns `this.name` in a
 * subclass of Error, or `counts['constructor']`, so such data properties become accessors whose setter defines the
 * property on the receiver.
 *
 * Only commonly assigned properties change: accessors on the prototypes of Array, Promise, RegExp and typed arrays
 * would cost the engine its fast paths.
 */
const errors = [
  Error,
  AggregateError,
  EvalError,
  RangeError,
  ReferenceError,
  SyntaxError,
  TypeError,
  URIError,
  ...(typeof SuppressedError === 'function' ? [SuppressedError] : []),
];

/**
 * Keeps commonly assigned properties overridable. Call it before freezing. Returns their values, which must be frozen
 * too but which the getters hide from a walk over descriptors.
 */
export function repairOverrides(): unknown[] {
  const hidden: unknown[] = [];
  const repair = (holder: object, keys: readonly PropertyKey[]): void => makeOverridable(holder, keys, hidden);
  repair(Object.prototype, Reflect.ownKeys(Object.prototype));
  repair(Function.prototype, ['toString', 'constructor', 'bind', 'apply', 'call']);
  for (const error of errors) repair(error.prototype, ['name', 'message', 'constructor', 'toString']);
  for (const { prototype } of [Array, Date, Number, String, Boolean, RegExp])
    repair(prototype, ['toString', 'toLocaleString', 'valueOf', 'toJSON']);
  // `Counts.prototype = Object.create(Map.prototype); Counts.prototype.constructor = Counts`, as before there were
  // classes.
  for (const { prototype } of [Map, Set, WeakMap, WeakSet]) repair(prototype, ['constructor']);
  for (const { prototype } of [Number, String, Boolean]) restoreFastProperties(prototype);
  return hidden;
}

/**
 * A new accessor turns a prototype into a hash table. V8 undoes that when a script uses an object that inherits from it,
 * but a primitive does not count. A loop over `text.charCodeAt` would stay seven times as slow.
 */
function restoreFastProperties(prototype: object): void {
  for (const key in Object.create(prototype)) void key;
}

function makeOverridable(holder: object, keys: readonly PropertyKey[], hidden: unknown[]): void {
  for (const key of keys) {
    const property = Reflect.getOwnPropertyDescriptor(holder, key);
    if (!property || !('value' in property) || !property.writable) continue;
    const { value } = property;
    hidden.push(value);
    Object.defineProperty(holder, key, {
      enumerable: property.enumerable,
      get() {
        return value as unknown;
      },
      set(this: unknown, next: unknown) {
        if (this === holder || Object(this) !== this)
          throw new TypeError(`Cannot assign to read only property '${String(key)}'`);
        const own = { value: next, writable: true, enumerable: true, configurable: true };
        if (!Reflect.defineProperty(this as object, key, own))
          throw new TypeError(`Cannot add property ${String(key)}, object is not extensible`);
      },
    });
  }
}
