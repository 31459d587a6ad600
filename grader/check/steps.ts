/**
 * A computation that yields whenever the program's microtasks must run. Code inside an isolate cannot run them, so the
 * caller outside calls `next` again once they have run. With a synchronous program it never yields.
 */
export type Steps<Result> = Generator<void, Result>;

/** Runs steps synchronously. Throws if they yield. */
export function atOnce<Result>(steps: Steps<Result>): Result {
  const step = steps.next();
  if (!step.done) throw new Error('These steps must wait for the program, but the caller is synchronous');
  return step.value;
}

/** Whether the value is steps to run, not yet a result. */
export const isSteps = <Result>(result: Result | Steps<Result>): result is Steps<Result> =>
  typeof result === 'object' && result !== null && typeof (result as Partial<Steps<Result>>).next === 'function';
