/**
 * Globals from Node.js and browsers that submissions do not have. Imports nothing, because it is also bundled into the
 * realm.
 *
 * The parser redirects every free use of one to `absentHolder`, an object in the realm that throws and says what to use
 * instead. A name that the submission declares itself is unaffected, and `typeof setTimeout` is still 'undefined'.
 */

/** Why a learner would use a global. A kata's suite may offer a replacement for each purpose. */
export type Want = 'to wait' | 'the time' | 'chance' | 'a network' | 'a module' | 'bytes' | 'a machine';

/** A name that no learner would give a variable. */
export const absentHolder = '$absent$';

export const absentGlobals: Readonly<Record<string, Want>> = {
  setTimeout: 'to wait',
  setInterval: 'to wait',
  setImmediate: 'to wait',
  clearTimeout: 'to wait',
  clearInterval: 'to wait',
  clearImmediate: 'to wait',
  requestAnimationFrame: 'to wait',
  performance: 'the time',
  Temporal: 'the time',
  crypto: 'chance',
  fetch: 'a network',
  WebSocket: 'a network',
  XMLHttpRequest: 'a network',
  require: 'a module',
  module: 'a module',
  exports: 'a module',
  Buffer: 'bytes',
  TextEncoder: 'bytes',
  TextDecoder: 'bytes',
  btoa: 'bytes',
  atob: 'bytes',
  process: 'a machine',
  global: 'a machine',
  window: 'a machine',
  self: 'a machine',
  document: 'a machine',
  localStorage: 'a machine',
  EventTarget: 'a machine',
  Intl: 'a machine',
  URL: 'a machine',
  WeakRef: 'a machine',
  FinalizationRegistry: 'a machine',
  Atomics: 'a machine',
  SharedArrayBuffer: 'a machine',
  WebAssembly: 'a machine',
};

/** For the parser: what to print in place of each free name. */
export const absentDefines: Readonly<Record<string, string>> = Object.fromEntries(
  Object.keys(absentGlobals).map((name) => [name, `${absentHolder}.${name}`]),
);

const asked = new RegExp(`\\btypeof ${absentHolder.replaceAll('$', '\\$')}\\.\\w+(?![\\w$.[(?])`, 'g');

/** Makes `typeof` on an absent global succeed without throwing. Columns do not move. */
export const answerTypeof = (code: string): string =>
  code.replace(asked, (question) => 'typeof void 0'.padEnd(question.length));
