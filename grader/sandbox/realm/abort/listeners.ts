/** One signal's listeners. The program never sees this object. */

export type Callback = ((event: object) => unknown) | { handleEvent?(event: object): unknown };

interface Listener {
  callback: Callback;
}

export class Listeners {
  /** As in Node.js, a listener may add or remove those that come after it. */
  readonly #all = new Set<Listener>();
  /** Indexes them, because a loop may add one in each round and never remove it. */
  readonly #capturing = new Map<Callback, Listener>();
  readonly #bubbling = new Map<Callback, Listener>();

  add(callback: Callback, capture: boolean): void {
    const known = capture ? this.#capturing : this.#bubbling;
    if (known.has(callback)) return;
    const listener = { callback };
    known.set(callback, listener);
    this.#all.add(listener);
  }

  remove(callback: Callback, capture: boolean): void {
    const known = capture ? this.#capturing : this.#bubbling;
    const listener = known.get(callback);
    if (listener) this.#all.delete(listener);
    known.delete(callback);
  }

  /** Tells them of the abort. That happens only once, so `once` needs no code. */
  dispatch(target: object): void {
    let stopped = false;
    const event = {
      type: 'abort',
      target,
      currentTarget: target as object | null,
      isTrusted: true,
      bubbles: false,
      cancelable: false,
      defaultPrevented: false,
      preventDefault() {},
      stopPropagation() {},
      stopImmediatePropagation: () => void (stopped = true),
    };
    for (const listener of this.#all) {
      this.#all.delete(listener);
      // Node.js looks for the next listener before it calls this one.
      const isLast = this.#all.size === 0;
      call(listener.callback, target, event);
      if (stopped || isLast) break;
    }
    event.currentTarget = null;
  }
}

function call(callback: Callback, target: object, event: object): void {
  try {
    if (typeof callback === 'function') Reflect.apply(callback, target, [event]);
    else callback.handleEvent?.(event);
  } catch (thrown) {
    // In Node.js, abort() returns and the error then ends the process. An unhandled rejection does the same here.
    void Promise.reject(thrown);
  }
}
