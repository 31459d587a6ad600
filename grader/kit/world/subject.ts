/**
 * The only way for a suite to run the program's code inside the isolate. That code runs only within `touch`. Everything
 * it throws, even from a getter that the judge reads, becomes a `Crash`: an outcome, never an error of ours.
 */
import type { Microtasks, Program, ProgramRealm, Origins } from '#contract/judge/judge-session.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import type { Inspector } from '#grader/sim/inspector.ts';
import type { Census } from '#grader/sim/world/census.ts';
import { type Meter, meterOf } from './meter.ts';

/** The submission ended the execution. Line and column refer to the generated module, as in `Program.describe`. */
export class Crash extends Error {
  readonly line: number | undefined;
  readonly column: number | undefined;
  /** The execution so far, if the scenario can provide it. The last event is the one that did not finish. */
  trace: Trace | undefined = undefined;
  /** Ids of the rules that the execution had broken by then, if the scenario checks them event by event. */
  broken: readonly string[] = [];
  /** What the scenario had observed by then, if its `smaller` needs that. */
  observed: unknown = undefined;

  constructor(error: string, line?: number, column?: number) {
    super(error);
    this.line = line;
    this.column = column;
  }
}

/** The learner's module, as a scenario sees it. */
export interface Subject extends ProgramRealm {
  /** One more instance of the module, sharing no state with the others. Its exports are hostile until read. */
  load(): Readonly<Record<string, unknown>>;
  /** Runs the program's code: a call or a property read. The action must do nothing else. */
  touch<T>(action: () => T): T;
  /** Converts a value that the program threw. For hot paths, which use their own `try` instead of `touch`. */
  crash(thrown: unknown): Crash;
  /** Like `touch`, but also crashes if the call returns a promise. `name` is as the learner knows it: `receive()`. */
  call(name: string, action: () => unknown): unknown;
  /** A crash for something that the contract calls an error. `by` is the code that did it, as in `Origins`. */
  misuse(message: string, by: unknown): Crash;
  /** Whether the program may leave work in promises, so that the suite must wait after each handler. */
  readonly promising: boolean;
  readonly microtasks: Microtasks;
  /**
   * Collects which part of the program did what. Null except in the one execution that looks for the line of a
   * violation.
   */
  origins: Origins | null;
  /** Null except in the one execution that looks for the source of too many events. */
  census: Census | null;
  /** Null except while an execution that a learner will see is played again. */
  inspector: Inspector | null;
  readonly meter: Meter;
  /** See `Program.escaped`. Throws a `Crash` if the suite does not hear rejections. */
  escaped: NonNullable<Program['escaped']>;
  /** See `Program.release`. */
  release(environment: object): void;
  /** The program's output since the last call. Always '' unless `origins` is set. */
  printed(): string;
}

const ofJavaScript: Microtasks = { Promise, run: () => false };

/** Wraps a program for one session or run, so that everything it throws becomes a `Crash`. */
export function subjectOf(program: Program, executionCeiling = Infinity): Subject {
  const crash = (thrown: unknown): Crash => {
    const { error, line, column } = program.describe(thrown);
    return new Crash(error, line, column);
  };
  const touch = <T>(action: () => T): T => {
    try {
      return action();
    } catch (thrown) {
      throw crash(thrown);
    }
  };
  const escaped: Subject['escaped'] = () => program.escaped?.();
  return {
    load: () => touch(() => program.instantiate()),
    handOver: program.handOver,
    Error: program.Error,
    touch,
    crash,
    call(name, action) {
      const answer = touch(action);
      if (typeof answer === 'object' && answer !== null) {
        const then = touch(() => (answer as { then?: unknown }).then);
        if (typeof then === 'function')
          throw new Crash(`${name} returned a promise; it must return its result synchronously`);
      }
      return answer;
    },
    misuse(message, by) {
      const at = program.locate(by);
      return new Crash(message, at?.line, at?.column);
    },
    promising: program.promising,
    microtasks: program.microtasks ?? ofJavaScript,
    origins: null,
    census: null,
    inspector: null,
    meter: meterOf(program, executionCeiling),
    escaped: () => touch(escaped),
    release: (environment) => program.release?.(environment),
    printed: () => program.printed(),
  };
}

/**
 * In an observed execution, wraps one of the program's objects so that each method call records which function ran.
 * Looks the method up once per call, as a plain call does. `key` is for `origins`.
 */
export function seen<Holder extends object>(
  { origins, inspector }: Pick<Subject, 'origins' | 'inspector'>,
  key: object,
  holder: Holder,
  names: readonly string[],
): Holder {
  if (origins === null && inspector === null) return holder;
  const call = (name: string, args: unknown[]): unknown => {
    const method = Reflect.get(holder, name) as (...args: unknown[]) => unknown;
    origins?.set(key, method);
    inspector?.runs(method);
    return Reflect.apply(method, holder, args);
  };
  const wrapper = Object.fromEntries(names.map((name) => [name, (...args: unknown[]) => call(name, args)]));
  inspector?.wraps(wrapper, holder);
  return wrapper as Holder;
}
