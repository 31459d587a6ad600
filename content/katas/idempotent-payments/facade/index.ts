/**
 * Payments as frames, for every language but JavaScript. Each request is a life, and sleeps by setting a timer.
 *
 * Events: `request` (headers, body), `resolved` (call, value), `rejected` (call, code, message) and `describe`.
 * Calls: those of calls.ts, each with a number that the life chooses; `hash` (JSON), which is answered at once;
 * `respond` (response); `unwritten`, before the `failed` of a starter's placeholder; and `described` (schema, rows).
 * Headers and body are lists of names with their values. A row lists its fields in the contract's order.
 */
import type { Frame, Value } from '#contract/judge/program-protocol.ts';
import { DirectPromise } from '#grader/facade/direct-promise.ts';
import { defineFacade, type Escape, type Launch } from '#grader/facade/facade.ts';
import { Fault, unknownCall } from '#grader/facade/life.ts';
import { type Timer, timersOf } from '#grader/facade/sleep-timers.ts';
import type { Environment, Request } from '../api.d.ts';
import { carryOut, jsonIn, responseIn } from './calls.ts';

export default defineFacade((launch, escape) => {
  const handlePayment = (request: Request, environment: Environment): DirectPromise<unknown> =>
    new DirectPromise((respond, fail) => handle(launch, request, environment, respond, fail, escape));
  let exports: Record<string, unknown> | undefined;
  return { instantiate: () => (exports ??= { handlePayment, ...describe(launch) }) };
});

/** A killed handler's calls never settle, so its life gets no further event. */
function handle(
  launch: Launch,
  { headers, body }: Request,
  environment: Environment,
  respond: (response: unknown) => void,
  fail: (reason: unknown) => void,
  escape: Escape,
): void {
  const epochMs = environment.now();
  const now = (): number => environment.now() - epochMs;
  let hasCalled = false;
  let hasFailed = false;
  let hasResponded = false;

  /** A program that has failed is never entered again. */
  const resume = (enter: () => void): void => {
    try {
      if (!hasFailed) enter();
    } catch (thrown) {
      hasFailed = true;
      // A goroutine can panic after the response, when the promise can no longer reject.
      if (hasResponded) escape(thrown);
      else fail(thrown);
    }
  };
  const send = (event: Frame): void => resume(() => life.turn(event));

  const timers = timersOf(environment);
  const life = launch({
    now,
    epochMs,
    random: Math.random,
    setTimer(milliseconds, fire) {
      hasCalled = true;
      return timers.set(milliseconds as number, () => resume(fire));
    },
    clearTimer: (timer) => timers.clear(timer as Timer),
    hear(call) {
      if (call[0] === 'hash') return environment.hash(jsonIn(call[1]));
      if (call[0] === 'respond') {
        respond(responseIn(call[1]));
        hasResponded = true;
      } else if (call[0] === 'unwritten') {
        // The suite knows a handler that is not started by this answer. A placeholder in one branch is an error.
        if (!hasCalled && headers['idempotency-key']) respond({ status: 503, body: null });
      } else {
        const number = call[1];
        if (typeof number !== 'number') throw unknownCall();
        hasCalled = true;
        carryOut(
          environment,
          call,
          (value) => send(['resolved', now(), number, value]),
          ({ code, message }) => send(['rejected', now(), number, code ?? null, message]),
        );
      }
      return undefined;
    },
  });
  send(['request', 0, Object.entries(headers) as Value, Object.entries(body)]);
}

/** Reads the table and the failure modes, in a life of their own. */
function describe(launch: Launch): { schema: unknown; failureModes: unknown } {
  let described: Frame = [];
  const life = launch({
    now: () => 0,
    epochMs: 0,
    random: Math.random,
    // A Go package may start a timer while it is initialised. This life ends before any can fire.
    setTimer: () => undefined,
    hear(call) {
      if (call[0] !== 'described') throw unknownCall();
      described = call;
      return undefined;
    },
  });
  life.turn(['describe', 0]);
  life.end();
  if (described.length === 0) throw new Fault('Your program answered `describe` without `described`.');
  const [, schema, rows] = described;
  return { schema, failureModes: Array.isArray(rows) ? rows.map(rowIn) : rows };
}

function rowIn(row: Value): unknown {
  if (!Array.isArray(row)) return row;
  const [fault, response, retryResponse, charges, because] = row as Frame;
  return { fault, response, retryResponse, charges, because };
}
