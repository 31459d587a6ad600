/**
 * Built-ins that a warm isolate withholds. Using one throws an error that the submission cannot catch, and a fresh
 * isolate takes over. Imports nothing: it is bundled into the realm, too.
 *
 * A program that survives a stack overflow can measure the judge's frames, and their size depends on what earlier
 * submissions made the engine optimise. So everything goes that catches or swallows an error, and everything that shows
 * whether an object is frozen.
 */

export const withheldGlobals: readonly string[] = [
  // Leads to all the others.
  'globalThis',
  // These catch errors.
  'Promise',
  'queueMicrotask',
  'DisposableStack',
  'AsyncDisposableStack',
  'AbortController',
  'AbortSignal',
  // Reports a failed write instead of throwing.
  'Reflect',
  // Its traps get argument lists that were made in the caller's realm.
  'Proxy',
  // Reads a stack trace for its remark, and swallows an overflow while it does.
  'Date',
];

/** An error holds a stack trace. Naming one is fine, as most programs never reach their `throw`. */
export const withheldErrors: readonly string[] = [
  'Error',
  'AggregateError',
  'DOMException',
  'EvalError',
  'RangeError',
  'ReferenceError',
  'SuppressedError',
  'SyntaxError',
  'TypeError',
  'URIError',
];

export const withheldMethods = {
  Object: ['isFrozen', 'isSealed', 'isExtensible', 'getOwnPropertyDescriptor', 'getOwnPropertyDescriptors'],
  Array: ['fromAsync'],
} as const;
