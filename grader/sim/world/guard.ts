/**
 * A node may call its environment only while its own handler runs, and one call at a time. Anything else is misuse. The
 * guard remembers it and ends the execution, even if the node catches the error.
 */

/** An action that the contract calls an error. */
export interface Misused {
  /** In a sentence. */
  message: string;
  /** As in `Origins`: the function that did it, or an Error made within its call. Undefined if neither is known. */
  by: unknown;
}

/** Tracks which node is running, and keeps the first misuse of an execution. */
export class Guard {
  /** The node whose handler is running; -1 outside. */
  active = -1;
  /**
   * Set when an environment call begins, and cleared when it ends. If it is still set afterwards, a call was cut short.
   */
  inside = false;
  /** The first misuse. */
  misuse: Misused | null = null;

  reset(): void {
    this.active = -1;
    this.inside = false;
    this.misuse = null;
  }

  /** Begins a node's call to its environment. Throws if the call is not allowed. */
  enter(node: number, call: string): void {
    if (this.active !== node) this.refuse(`${call} was called outside the node’s handlers.`);
    // This happens in a getter that the other call was reading, or after the stack overflowed within that call.
    // If a handler catches an overflow before its send is recorded, that message is not sent.
    if (this.inside) this.refuse(`${call} was called before another call to the environment had returned.`);
    this.inside = true;
  }

  /**
   * Notes misuse if a handler returned a promise. `handler` is its name for the learner, and `holder[key]` is the
   * function.
   */
  returned(value: unknown, handler: string, holder: object, key: string): void {
    if (!isThenable(value)) return;
    const by = Reflect.get(holder, key) as unknown;
    this.misuse ??= {
      message: `${handler} returned a promise. Handlers in this kata are synchronous: remove async and await.`,
      by,
    };
  }

  /** Call once no handler is running. Returns the last handler's misuse, or null. */
  verdict(): Misused | null {
    if (this.inside) this.misuse ??= { message: 'A call to the environment was interrupted.', by: undefined };
    return this.misuse;
  }

  refuse(message: string): never {
    const error = new Error(message);
    this.misuse ??= { message, by: error };
    this.inside = false;
    throw error;
  }
}

function isThenable(value: unknown): boolean {
  return (
    (typeof value === 'object' || typeof value === 'function') &&
    value !== null &&
    typeof (value as { then?: unknown }).then === 'function'
  );
}
