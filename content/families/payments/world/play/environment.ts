/**
 * The environment that a handler receives. Its functions only queue calls: the judge reads and applies them once the
 * program's code is idle. Arguments are serialised to JSON immediately, so later changes have no effect and getters
 * cannot run during the judge's own work.
 */
import type { JudgePromise } from '#contract/judge/judge-session.ts';
import type { Process } from '#grader/sim/service/process.ts';
import { draw } from '#grader/sim/world/draw.ts';
import { hashOf } from '../hash.ts';
import type { Run } from '../runs.ts';
import type { Store } from '../store.ts';
import type { BackEnd } from './back-end.ts';

/** A call as the handler made it, not yet parsed. */
export interface Asked {
  kind: 'request';
  name: string;
  /** JSON of the list of arguments. */
  args: string;
  resolve: (value: unknown) => void;
  reject: (reason: unknown) => void;
}

/**
 * After this many calls, a handler's further calls never settle. Only a handler that does not await its calls gets that
 * far: durations.ts takes any other to its deadline first.
 */
export const callsMax = 26_000;

const { freeze } = Object;
const nothing = (): undefined => undefined;

/** Builds one handler's frozen `environment`. Its calls go to `issue`, and stay pending until they are settled. */
export function environmentFor(
  process: Process<BackEnd>,
  run: Run,
  store: Store,
  issue: (asked: Asked) => void,
): object {
  let calls = 0;
  let ids = 0;
  const ask = (name: string, args: unknown[]): JudgePromise<unknown> => {
    const { promise, resolve, reject } = process.Promise.withResolvers<unknown>();
    // A handler may ignore a failed call. That must not count as a crash.
    promise.then(nothing, nothing);
    let text: string;
    try {
      text = JSON.stringify(args);
    } catch (thrown) {
      reject(thrown);
      return promise;
    }
    if (calls++ >= callsMax) return promise;
    process.census?.call(name);
    const asked: Asked = { kind: 'request', name, args: text, resolve, reject };
    const read = (): Asked => asked;
    process.ask(read, issue, read);
    return promise;
  };
  const functions: Record<string, unknown> = {};
  for (const name of Object.keys(store.functions)) {
    const { length } = store.functions[name]!.parameters;
    functions[name] = freeze((first: unknown, second: unknown, third: unknown) =>
      ask(name, length === 1 ? [first] : length === 2 ? [first, second] : [first, second, third]),
    );
  }
  const environment: Record<string, unknown> = {};
  environment[store.member] = freeze(functions);
  environment.charges = freeze({ create: freeze((charge: unknown) => ask('create', [charge])) });
  environment.hash = freeze((value: unknown) => hashOf(value, run.hashed));
  // A real store takes only whole times to live, and handlers work those out from the clock.
  environment.now = freeze(() => run.startMs + (store.readable ? process.now : Math.floor(process.now)));
  environment.sleep = freeze((milliseconds: unknown) => ask('sleep', [milliseconds]));
  if (!store.readable) environment.uuid = freeze(() => uuidOf(process.life.client, ids++));
  return freeze(environment);
}

/** Looks like a version 4 UUID. It depends on no other request, so it tells a handler nothing about them. */
function uuidOf(request: number, nth: number): string {
  const hex = (part: number, digits: number): string =>
    Math.floor(draw(part, request, nth) * 16 ** digits)
      .toString(16)
      .padStart(digits, '0');
  return `${hex(1, 8)}-${hex(2, 4)}-4${hex(3, 3)}-a${hex(4, 3)}-${hex(5, 6)}${hex(6, 6)}`;
}
