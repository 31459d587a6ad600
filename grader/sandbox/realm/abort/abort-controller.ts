/**
 * AbortController and AbortSignal, as in Node.js. All nodes share these classes, so all state is in private fields of
 * their instances. platform.ts reports `AbortSignal.timeout`, which needs a clock.
 */
import { DOMException } from './dom-exception.ts';
import { type Callback, Listeners } from './listeners.ts';

type Options = boolean | { capture?: boolean; signal?: AbortSignal } | null;

const captures = (options?: Options): boolean => Boolean(typeof options === 'object' ? options?.capture : options);

/** Only this file can construct a signal, or abort one. */
const permit = Symbol();
let abortSignal: (signal: AbortSignal, reason: unknown) => void;

export class AbortSignal {
  /** Undefined until it is aborted. */
  #reason: unknown;
  #onabort: unknown = null;
  readonly #listeners = new Listeners();
  /** The signals that `any` made from this one. */
  readonly #dependants = new Set<AbortSignal>();
  /** The controllers' signals that can abort this one. */
  #sources: AbortSignal[] = [this];

  static {
    abortSignal = (signal, reason = new DOMException('This operation was aborted', 'AbortError')) => {
      if (signal.#reason !== undefined) return;
      const aborted = [signal, ...signal.#dependants];
      for (const one of aborted) {
        one.#reason = reason;
        for (const source of one.#sources) source.#dependants.delete(one);
      }
      for (const one of aborted) one.#listeners.dispatch(one);
    };
  }

  constructor(given?: symbol) {
    if (given !== permit) throw new TypeError('Illegal constructor');
  }

  static abort(reason?: unknown): AbortSignal {
    const signal = new AbortSignal(permit);
    abortSignal(signal, reason);
    return signal;
  }

  static any(signals: Iterable<AbortSignal>): AbortSignal {
    const given = [...signals].map(AbortSignal.#checked);
    const aborted = given.find((one) => one.#reason !== undefined);
    if (aborted) return AbortSignal.abort(aborted.#reason);
    const signal = new AbortSignal(permit);
    signal.#sources = [...new Set(given.flatMap((one) => one.#sources))];
    for (const source of signal.#sources) source.#dependants.add(signal);
    return signal;
  }

  static #checked(value: unknown): AbortSignal {
    if (typeof value === 'object' && value !== null && #reason in value) return value;
    throw new TypeError('A signal must be an AbortSignal, such as controller.signal');
  }

  get aborted(): boolean {
    return this.#reason !== undefined;
  }

  get reason(): unknown {
    return this.#reason;
  }

  throwIfAborted(): void {
    if (this.aborted) throw this.#reason;
  }

  get onabort(): unknown {
    return this.#onabort;
  }

  /** The first assignment decides its place among the listeners. */
  set onabort(handler: unknown) {
    this.#onabort = handler ?? null;
    this.#listeners.add(this.#callOnabort, false);
  }

  #callOnabort(event: object): void {
    if (typeof this.#onabort === 'function') Reflect.apply(this.#onabort, this, [event]);
  }

  addEventListener(type: string, callback?: Callback | null, options?: Options): void {
    if (callback === undefined || callback === null) return;
    if (Object(callback) !== callback) throw new TypeError('A listener must be a function, or have handleEvent()');
    const until = typeof options === 'object' ? options?.signal : undefined;
    if ((until !== undefined && AbortSignal.#checked(until).aborted) || type !== 'abort') return;
    const capture = captures(options);
    if (until) until.#listeners.add(() => this.#listeners.remove(callback, capture), false);
    this.#listeners.add(callback, capture);
  }

  removeEventListener(type: string, callback: Callback, options?: Options): void {
    if (type === 'abort') this.#listeners.remove(callback, captures(options));
  }

  get [Symbol.toStringTag](): string {
    return 'AbortSignal';
  }
}

export class AbortController {
  readonly #signal = new AbortSignal(permit);

  get signal(): AbortSignal {
    return this.#signal;
  }

  abort(reason?: unknown): void {
    abortSignal(this.#signal, reason);
  }

  get [Symbol.toStringTag](): string {
    return 'AbortController';
  }
}
