/**
 * Stands for `Promise` between a suite and a facade. V8 runs its microtasks only when the judge leaves the isolate,
 * which costs more than most events do. The suite runs these itself, in the same order.
 */
import type { JudgePromise, Microtasks, Resolvers } from '#contract/judge/judge-session.ts';

type Reaction<T> = readonly [resolved: (value: T) => void, rejected: ((reason: never) => void) | undefined];
type Outcome<T> = { kind: 'resolved'; value: T } | { kind: 'rejected'; reason: unknown };

let due: (() => void)[] = [];

/** Unlike a real promise, it does not chain, adopts no other promise, and reports no unhandled rejection. */
export class DirectPromise<T> implements JudgePromise<T> {
  #outcome: Outcome<T> | undefined;
  readonly #reactions: Reaction<T>[] = [];

  constructor(start: (resolve: (value: T) => void, reject: (reason: unknown) => void) => void) {
    const reject = (reason: unknown): void => this.#settle({ kind: 'rejected', reason });
    try {
      start((value) => this.#settle({ kind: 'resolved', value }), reject);
    } catch (thrown) {
      reject(thrown);
    }
  }

  static withResolvers<T>(): Resolvers<T> {
    const promise = new DirectPromise<T>(() => undefined);
    return {
      promise,
      resolve: (value) => promise.#settle({ kind: 'resolved', value }),
      reject: (reason) => promise.#settle({ kind: 'rejected', reason }),
    };
  }

  static resolve(value: unknown): DirectPromise<unknown> {
    return value instanceof DirectPromise ? value : new DirectPromise((resolve) => resolve(value));
  }

  then<Reason>(resolved: (value: T) => void, rejected?: (reason: Reason) => void): void {
    if (this.#outcome) due.push(() => this.#react([resolved, rejected]));
    else this.#reactions.push([resolved, rejected]);
  }

  #settle(outcome: Outcome<T>): void {
    if (this.#outcome) return;
    this.#outcome = outcome;
    for (const reaction of this.#reactions) due.push(() => this.#react(reaction));
  }

  #react([resolved, rejected]: Reaction<T>): void {
    const outcome = this.#outcome!;
    if (outcome.kind === 'resolved') resolved(outcome.value);
    else rejected?.(outcome.reason as never);
  }
}

export const directMicrotasks: Microtasks = {
  Promise: DirectPromise,
  run() {
    try {
      for (let index = 0; index < due.length; index++) due[index]!();
      return true;
    } finally {
      // After an error too, or the next execution would run the rest.
      due = [];
    }
  },
};
