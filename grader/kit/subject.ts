/**
 * The one gap in the wall between the judge's code and the guest's, seen from inside the isolate. Guest code runs only within `touch`,
 * and everything it throws, also from inside a getter that the judge reads, comes out as a `Crash`: an outcome, never an error of ours.
 */
import type { Guest, GuestRealm, Sights } from '../../contract/judge-session.ts';
import type { Trace } from '../../contract/trace.ts';

/** The submission ended the execution. Line and column are of the generated module, as `Guest.describe` gives them. */
export class Crash extends Error {
  readonly line: number | undefined;
  readonly column: number | undefined;
  /** What had happened until then, where the scenario can tell. The last event is the one that did not come to its end. */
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
export interface Subject extends GuestRealm {
  /** One more instance of the module, sharing no state with the others. Its exports are hostile until read. */
  load(): Readonly<Record<string, unknown>>;
  /** Runs code of the guest: a call, or the reading of a property. The action does this and nothing else. */
  touch<T>(action: () => T): T;
  /** What the guest's code threw, as an outcome: for a `try` of one's own around what is touched a million times. */
  crash(thrown: unknown): Crash;
  /** `touch`, for a call whose answer must be there at once. `name` is as the learner knows it: `receive()`. */
  call(name: string, action: () => unknown): unknown;
  /** An error of the contract's kind: what was done, and who did it, as in `Sights`. */
  misuse(message: string, by: unknown): Crash;
  /** Whether the guest may leave work in promises, for which its handlers have to be waited for. */
  readonly promising: boolean;
  /** Collects which guest code did what. Null except in the one execution that looks for the line of a violation. */
  sights: Sights | null;
  /** What the guest has printed since this was last asked: in that same execution, '' in all others. */
  printed(): string;
}

export function subjectOf(guest: Guest): Subject {
  const crash = (thrown: unknown): Crash => {
    const { error, line, column } = guest.describe(thrown);
    return new Crash(error, line, column);
  };
  const touch = <T>(action: () => T): T => {
    try {
      return action();
    } catch (thrown) {
      throw crash(thrown);
    }
  };
  return {
    load: () => touch(() => guest.instantiate()),
    handOver: guest.handOver,
    Error: guest.Error,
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
      const at = guest.locate(by);
      return new Crash(message, at?.line, at?.column);
    },
    promising: guest.promising,
    sights: null,
    printed: () => guest.printed(),
  };
}

/** Wraps a guest object so that each method call records which function ran. Looks the method up once per call, as a plain call does. */
export function seen<Name extends string>(
  sights: Sights,
  key: object,
  holder: object,
  names: readonly Name[],
): Record<Name, (...args: unknown[]) => unknown> {
  const call = (name: Name, args: unknown[]): unknown => {
    const method = Reflect.get(holder, name) as (...args: unknown[]) => unknown;
    sights.set(key, method);
    return Reflect.apply(method, holder, args);
  };
  const wrapped = names.map((name) => [name, (...args: unknown[]) => call(name, args)]);
  return Object.fromEntries(wrapped) as ReturnType<typeof seen<Name>>;
}
