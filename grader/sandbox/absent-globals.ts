/**
 * Globals from Node.js and browsers that submissions do not have. Imports nothing, because it is also bundled into the
 * realm.
 *
 * The parser redirects every free use of one to `absentHolder`, an object in the realm that throws and says what to use
 * instead. A name that the submission declares itself is unaffected, and `typeof setTimeout` is still 'undefined'.
 */

/** Their names, by what a learner would want of them. It has all of Node's, and leaves out most of the DOM. */
const namesByWant = {
  'to wait': `setTimeout setImmediate requestAnimationFrame requestIdleCallback scheduler`,
  'to repeat': `setInterval`,
  'to cancel': `clearTimeout clearInterval clearImmediate cancelAnimationFrame cancelIdleCallback TaskController
    TaskSignal`,
  'the time': `performance Temporal Performance PerformanceEntry PerformanceMark PerformanceMeasure
    PerformanceObserver PerformanceObserverEntryList PerformanceResourceTiming`,
  chance: `crypto Crypto CryptoKey SubtleCrypto`,
  'a network': `fetch WebSocket WebSocketStream WebTransport XMLHttpRequest EventSource RTCPeerConnection
    BroadcastChannel MessageChannel MessagePort postMessage`,
  'a module': `require module exports importScripts`,
  'plain data': `Buffer TextEncoder TextDecoder btoa atob Intl URL URLPattern URLSearchParams Request Response
    Headers FormData Blob File FileReader DOMParser XMLSerializer ReadableStream
    ReadableStreamDefaultReader ReadableStreamDefaultController ReadableStreamBYOBReader
    ReadableStreamBYOBRequest ReadableByteStreamController WritableStream
    WritableStreamDefaultController WritableStreamDefaultWriter TransformStream
    TransformStreamDefaultController TextEncoderStream TextDecoderStream CompressionStream
    DecompressionStream ByteLengthQueuingStrategy CountQueuingStrategy`,
  events: `EventTarget Event CustomEvent MessageEvent CloseEvent ErrorEvent ProgressEvent PromiseRejectionEvent
    Observable MutationObserver addEventListener removeEventListener dispatchEvent`,
  output: `alert reportError`,
  'a machine': `process global __dirname __filename window self document navigator Navigator location history screen
    origin confirm prompt localStorage sessionStorage Storage indexedDB caches cookieStore Lock
    LockManager Worker SharedWorker Notification QuotaExceededError eval WeakRef FinalizationRegistry
    Atomics SharedArrayBuffer WebAssembly`,
};

export type Want = keyof typeof namesByWant;

/** A kata's replacements. Each ends a sentence that begins with "Instead, use". */
export type Instead = Partial<Record<Want, string>>;

export const absentGlobals: Readonly<Record<string, Want>> = Object.fromEntries(
  Object.entries(namesByWant).flatMap(([want, names]) => names.split(/\s+/).map((name) => [name, want as Want])),
);

const inEveryKata: Instead = {
  'plain data': 'strings, plain objects and JSON',
  events: 'your own list of callbacks',
  output: 'console.log',
};

/** A sentence, with a space before it. */
export const adviceFor = (want: Want, instead: Instead): string =>
  ` Instead, use ${instead[want] ?? inEveryKata[want] ?? 'only the language and what the contract passes to your code'}.`;

/** A name that no learner would give a variable. */
export const absentHolder = '$absent$';

/** For the parser: what to print in place of each free name. */
export const absentDefines: Readonly<Record<string, string>> = Object.fromEntries(
  Object.keys(absentGlobals).map((name) => [name, `${absentHolder}.${name}`]),
);

const asked = new RegExp(`\\btypeof ${absentHolder.replaceAll('$', '\\$')}\\.\\w+(?![\\w$.[(?])`, 'g');

/** Makes `typeof` on an absent global succeed without throwing. Columns do not move. */
export const answerTypeof = (code: string): string =>
  code.replace(asked, (question) => 'typeof void 0'.padEnd(question.length));
