/**
 * Hardens a fresh context so that the judge and hostile code can share it: it freezes everything mutable, and removes
 * everything that reveals the outside. Runs once, after the judge's code is loaded and before the program's is compiled.
 */
import { absentHolder } from '../absent-globals.ts';
import { freezeEverything } from './freeze.ts';
import { repairOverrides } from './override-mistake.ts';

/** The globals that stay. A global that a newer engine adds is removed until someone has reviewed it. */
export const allowedGlobals = new Set<PropertyKey>([
  'globalThis',
  'undefined',
  'NaN',
  'Infinity',
  'Object',
  'Function',
  'Array',
  'Number',
  'Boolean',
  'String',
  'Symbol',
  'BigInt',
  'Date',
  'RegExp',
  'Math',
  'JSON',
  'Reflect',
  'Proxy',
  'Promise',
  'Iterator',
  'DisposableStack',
  'AsyncDisposableStack',
  'Map',
  'Set',
  'WeakMap',
  'WeakSet',
  'Error',
  'AggregateError',
  'EvalError',
  'RangeError',
  'ReferenceError',
  'SyntaxError',
  'TypeError',
  'URIError',
  'SuppressedError',
  'ArrayBuffer',
  'DataView',
  'Int8Array',
  'Uint8Array',
  'Uint8ClampedArray',
  'Int16Array',
  'Uint16Array',
  'Int32Array',
  'Uint32Array',
  'BigInt64Array',
  'BigUint64Array',
  'Float16Array',
  'Float32Array',
  'Float64Array',
  'parseFloat',
  'parseInt',
  'isFinite',
  'isNaN',
  'decodeURI',
  'decodeURIComponent',
  'encodeURI',
  'encodeURIComponent',
  'escape',
  'unescape',
  'console',
  'structuredClone',
  'queueMicrotask',
  absentHolder,
  'AbortController',
  'AbortSignal',
  'DOMException',
]);

/**
 * The own properties of RegExp that stay. The others ($1, lastMatch, input …) reveal the last match, even another
 * caller's.
 */
const allowedOnRegExp = new Set<PropertyKey>(['length', 'name', 'prototype', 'escape', Symbol.species]);

/**
 * Hardens the realm permanently. Throws if any part fails, and then nothing may run here. Only a browser, where nothing
 * is judged, passes `stuckOnRegExp`: Firefox cannot remove the last match.
 */
export function harden(stuckOnRegExp: readonly PropertyKey[] = []): void {
  keepOnly(globalThis, allowedGlobals);
  keepOnly(RegExp, new Set([...allowedOnRegExp, ...stuckOnRegExp]));
  replaceFunctionConstructors();
  replaceFunctionText();
  freezeEverything(repairOverrides());
}

function keepOnly(holder: object, allowed: ReadonlySet<PropertyKey>): void {
  for (const key of Reflect.ownKeys(holder)) {
    if (!allowed.has(key) && !Reflect.deleteProperty(holder, key))
      throw new Error(`${String(key)} cannot be removed from the realm`);
  }
}

/** Stops all four kinds of function constructor from compiling text. `x instanceof Function` still works. */
function replaceFunctionConstructors(): void {
  const stub = (name: string, prototype: object, parent: object): object => {
    const refuse = function () {
      throw new TypeError('Strings cannot be evaluated as code here');
    };
    Object.defineProperty(refuse, 'name', { value: name });
    Object.defineProperty(refuse, 'prototype', { value: prototype, writable: false });
    Object.setPrototypeOf(refuse, parent);
    Object.defineProperty(prototype, 'constructor', { value: refuse });
    return refuse;
  };
  const plain = stub('Function', Function.prototype, Function.prototype);
  Object.defineProperty(globalThis, 'Function', { value: plain });
  stub(
    'GeneratorFunction',
    Object.getPrototypeOf(function* () {}),
    plain,
  );
  stub(
    'AsyncFunction',
    Object.getPrototypeOf(async function () {}),
    plain,
  );
  stub(
    'AsyncGeneratorFunction',
    Object.getPrototypeOf(async function* () {}),
    plain,
  );
}

/** Makes every function print like a native one, so that the program cannot read the judge's code. */
function replaceFunctionText(): void {
  const text = {
    toString(this: unknown): string {
      if (typeof this !== 'function')
        throw new TypeError('Function.prototype.toString requires that this is a Function');
      return 'function () { [native code] }';
    },
  }.toString;
  Object.defineProperty(Function.prototype, 'toString', { value: text });
}
