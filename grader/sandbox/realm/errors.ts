/**
 * Treats errors as hostile values. It describes a thrown value without trusting it, and keeps only the program's frames
 * in a stack, so that the judge's names and lines do not leak.
 */
import type { Program, Position } from '#contract/judge/judge-session.ts';
import { programFile } from '../module-wrapper.ts';

const describedUnitsMax = 500;
const frameNameUnitsMax = 60;

/** The program's first frame in a stack. */
interface Origin extends Position {
  /** The function was not running, but awaiting the one that was. */
  waited: boolean;
}

export interface Errors {
  describe: Program['describe'];
  /**
   * Where the program called the judge code that created this Error. Undefined if the engine made the call, as for a
   * promise's callback.
   */
  calledFrom(error: object): Position | undefined;
  /** An Error that seems to have been created at that position, for one that only the host has seen. */
  standIn(position: Partial<Position>): Error;
}

/** Installs the filtering Error.prepareStackTrace. Must run before the realm is frozen. */
export function installErrors(): Errors {
  const origins = new WeakMap<object, Origin>();
  const nameOf = namesByPrototype();

  // While this runs, the engine formats any other stack in its default way, with the judge's frames. So nothing in here
  // may run the program's code, such as a getter or a proxy trap. (`error` is never a proxy: the engine captures no
  // stack for one.)
  const prepareStackTrace = (error: object, sites: readonly NodeJS.CallSite[]): string => {
    const frames: string[] = [];
    for (const site of sites) {
      if (site.getScriptNameOrSourceURL() !== programFile) continue;
      const line = site.getLineNumber() ?? 0;
      const column = site.getColumnNumber() ?? 0;
      if (frames.length === 0) origins.set(error, { line, column, waited: site.isAsync() });
      const name = site.getFunctionName();
      const position = `${programFile}:${line}:${column}`;
      frames.push(name ? `    at ${name.slice(0, frameNameUnitsMax)} (${position})` : `    at ${position}`);
    }
    const kind = ownData(error, 'name') ?? nameOf.get(Reflect.getPrototypeOf(error)) ?? 'Error';
    const message = ownData(error, 'message');
    return [message ? `${kind}: ${message}` : kind, ...frames].join('\n');
  };
  Object.defineProperty(Error, 'prepareStackTrace', { value: { prepareStackTrace }.prepareStackTrace });
  Object.defineProperty(Error, 'stackTraceLimit', { value: 30 });

  const originOf = (thrown: unknown): Origin | undefined => {
    if (!isObject(thrown)) return undefined;
    // Reading `stack` makes the engine call prepareStackTrace. The program may have set the value, so we ignore it.
    attempt(() => Reflect.get(thrown, 'stack'));
    return origins.get(thrown);
  };
  return {
    describe(thrown) {
      const origin = originOf(thrown);
      const error = headline(thrown).slice(0, describedUnitsMax);
      return origin ? { error, line: origin.line, column: origin.column } : { error };
    },
    standIn({ line, column = 1 }) {
      const error = new Error();
      if (line !== undefined) origins.set(error, { line, column, waited: false });
      return error;
    },
    calledFrom(error) {
      const origin = originOf(error);
      return origin && !origin.waited ? { line: origin.line, column: origin.column } : undefined;
    },
  };
}

/** The names of the built-in errors, by prototype. */
export const namesByPrototype = (): ReadonlyMap<object | null, string> =>
  new Map(
    [
      Error,
      AggregateError,
      EvalError,
      RangeError,
      ReferenceError,
      SyntaxError,
      TypeError,
      URIError,
      SuppressedError,
    ].map(({ prototype }) => [prototype, prototype.name]),
  );

/** Reads an ordinary object's own data property if it is a string. Runs none of the program's code. */
const ownData = (holder: object, key: string): string | undefined => {
  const value = Reflect.getOwnPropertyDescriptor(holder, key)?.value as unknown;
  return typeof value === 'string' ? value.slice(0, describedUnitsMax) : undefined;
};

/**
 * Describes any thrown value in one line. Reads `name` and `message` at most once each, and survives hostile getters.
 */
function headline(thrown: unknown): string {
  if (typeof thrown === 'string') return `Thrown text: ${thrown.slice(0, describedUnitsMax)}`;
  if (!isObject(thrown)) return `Thrown ${typeof thrown === 'symbol' ? 'symbol' : String(thrown)}`;
  const name = ownText(thrown, 'name');
  const message = ownText(thrown, 'message');
  if (name === undefined && message === undefined)
    return typeof thrown === 'function' ? 'Thrown function' : 'Thrown object without a message';
  if (!message) return name || 'Error';
  return `${name || 'Error'}: ${message}`;
}

const ownText = (holder: object, key: string): string | undefined => {
  const value = attempt(() => Reflect.get(holder, key) as unknown);
  return typeof value === 'string' ? value.slice(0, describedUnitsMax) : undefined;
};

const isObject = (value: unknown): value is object =>
  (typeof value === 'object' && value !== null) || typeof value === 'function';

/** The value, or undefined if getting it threw. */
const attempt = <T>(get: () => T): T | undefined => {
  try {
    return get();
  } catch {
    return undefined;
  }
};
