/**
 * The environment that a handler receives. Its functions only queue calls: the judge reads and applies them once the
 * guest's code is idle. Arguments are serialised to JSON immediately, so later changes have no effect and getters
 * cannot run during the judge's own work.
 */
import { hashOf } from './hash.ts';
import type { CallName } from './history.ts';

/** A call as the handler made it, not yet parsed. */
export interface Asked {
  handler: Handler;
  name: CallName;
  /** JSON of the list of arguments. */
  args: string;
  resolve: (value: unknown) => void;
  reject: (reason: unknown) => void;
}

/** A running handler. Once it is closed, its environment ignores all calls. */
export interface Handler {
  request: number;
  closed: boolean;
  calls: number;
}

export interface Ground {
  /** Virtual milliseconds since the epoch. */
  now(): number;
  ask(asked: Asked): void;
}

/** The start of virtual time. It differs from the time at which the realm's `Date` is frozen. */
export const epochMs = 1_771_000_000_000;

/**
 * After this many calls, a handler's further calls never settle. Only a handler that does not await its calls gets that
 * far: durations.ts takes any other to its deadline first.
 */
export const callsMax = 26_000;

const nothing = (): undefined => undefined;

/**
 * Builds one handler's frozen `environment`. Its calls go to `ground.ask`, and stay pending until the world settles
 * them.
 */
export function environmentFor(handler: Handler, ground: Ground): object {
  const ask = (name: CallName, args: unknown[]): Promise<unknown> => {
    let resolve: Asked['resolve'] = nothing;
    let reject: Asked['reject'] = nothing;
    const promise = new Promise<unknown>((fulfil, fail) => {
      resolve = fulfil;
      reject = fail;
    });
    // A handler may ignore a failed call. That must not count as a crash.
    promise.then(nothing, nothing);
    let text: string;
    try {
      text = JSON.stringify(args);
    } catch (thrown) {
      reject(thrown);
      return promise;
    }
    if (handler.closed || handler.calls++ >= callsMax) return promise;
    ground.ask({ handler, name, args: text, resolve, reject });
    return promise;
  };
  const store = {
    insert: (key: unknown, record: unknown, options: unknown) => ask('insert', [key, record, options]),
    get: (key: unknown) => ask('get', [key]),
    update: (key: unknown, changes: unknown, expected: unknown) => ask('update', [key, changes, expected]),
    delete: (key: unknown) => ask('delete', [key]),
  };
  const charges = { create: (charge: unknown) => ask('create', [charge]) };
  const environment = {
    store,
    charges,
    hash: (value: unknown) => hashOf(value),
    now: () => ground.now(),
    sleep: (milliseconds: unknown) => ask('sleep', [milliseconds]),
  };
  for (const holder of [store, charges, environment]) {
    Object.values(holder).forEach((member) => Object.freeze(member));
    Object.freeze(holder);
  }
  return environment;
}
