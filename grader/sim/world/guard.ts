/**
 * Who may call the environment, and when: a node while its own handler runs, one call at a time. Anything else is misuse, which is
 * remembered here and ends the execution, whether or not the node hides the error from itself.
 */

/** What was done that the contract calls an error. */
export interface Misused {
  /** In a sentence. */
  message: string;
  /** As in `Sights`: the function that did it, or an Error made within its call. Undefined where neither is known. */
  by: unknown;
}

export class Guard {
  /** The node whose handler is running; -1 outside. */
  active = -1;
  /** Set at the beginning of every environment call and cleared at its end: still set afterwards, a call was cut short. */
  inside = false;
  /** The first one. */
  misuse: Misused | null = null;

  reset(): void {
    this.active = -1;
    this.inside = false;
    this.misuse = null;
  }

  /** A node calls its environment. Throws where it may not. */
  enter(node: number, call: string): void {
    if (this.active !== node) this.refuse(`${call} was called outside the node’s handlers.`);
    // By a getter of what that call was reading, or after the stack had run out within it.
    if (this.inside) this.refuse(`${call} was called before another call to the environment had returned.`);
    this.inside = true;
  }

  /** A handler has returned. `handler` is what the learner calls it, and `holder` has it under `key`. */
  returned(value: unknown, handler: string, holder: object, key: string): void {
    if (!isThenable(value)) return;
    const by = Reflect.get(holder, key) as unknown;
    this.misuse ??= {
      message: `${handler} returned a promise. Handlers in this kata are synchronous: remove async and await.`,
      by,
    };
  }

  /** No handler runs any more: what the last one did wrong, or null. */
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
