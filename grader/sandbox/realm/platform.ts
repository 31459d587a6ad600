/** Handles uses of platform globals that the sandbox lacks: says what to use instead, and records each use. */
import type { LocatedRemark, Missed } from '#contract/judge/judge-session.ts';
import { absentGlobals, absentHolder, adviceFor, type Instead, type Want } from '../absent-globals.ts';
import { AbortSignal } from './abort/abort-controller.ts';
import type { Errors } from './errors.ts';

export interface Platform {
  /** `Date` was asked for the time. */
  askedForTime(): void;
  wasAskedForTime(): boolean;
  /** Another execution begins. */
  restart(): void;
  /** What the program has tried to use in this execution. */
  missed(): Missed[];
  /** One remark per facility that the submission tried to use in any execution, even if it caught the error. */
  remarks(): LocatedRemark[];
  forget(): void;
}

interface Use extends Pick<Missed, 'effect' | 'times'> {
  message: string;
  /** Created within the first use. Reading its position is costly, so that waits until a verdict needs it. */
  site: Error;
}

/** Installs the stand-ins for all that is absent. Must run before the realm is frozen. */
export function installPlatform(errors: Errors, instead: Instead): Platform {
  const inSubmission = new Map<string, Use>();
  const inExecution = new Map<string, Use>();
  const note = (name: string, effect: Use['effect'], site: Error): Error => {
    const use = inExecution.get(name) ?? { effect, message: site.message, site, times: 0 };
    use.times += 1;
    inExecution.set(name, use);
    inSubmission.set(name, inSubmission.get(name) ?? use);
    return site;
  };
  installStandIns((name, want, effect) =>
    note(name, effect, new ReferenceError(`${name} does not exist here.${adviceFor(want, instead)}`)),
  );
  const frozen = `Date is frozen here: it always returns the same time.${adviceFor('the time', instead)}`;

  return {
    askedForTime() {
      if (!inExecution.has('Date')) note('Date', 'frozen', new Error(frozen));
    },
    wasAskedForTime: () => inSubmission.has('Date'),
    restart: () => inExecution.clear(),
    missed: () =>
      [...inExecution.values()].map(({ effect, times, message, site }) => ({
        error: effect === 'frozen' ? message : `ReferenceError: ${message}`,
        effect,
        times,
        ...errors.calledFrom(site),
      })),
    remarks: () => [...inSubmission.values()].map(({ message, site }) => ({ message, ...errors.calledFrom(site) })),
    forget: () => inSubmission.clear(),
  };
}

function installStandIns(miss: (name: string, want: Want, effect: Use['effect']) => Error): void {
  const holder = {};
  for (const [name, want] of Object.entries(absentGlobals)) {
    const refuse = (): never => {
      throw miss(name, want, 'threw');
    };
    Object.defineProperty(holder, name, { get: refuse, set: refuse });
  }
  Object.defineProperty(globalThis, absentHolder, { value: holder });

  // Reading a property must not throw, because that is how a program tests for it.
  Object.defineProperty(AbortSignal, 'timeout', {
    get: () => void miss('AbortSignal.timeout', 'to wait', 'undefined'),
  });
  Object.defineProperty(AbortSignal.prototype, 'dispatchEvent', {
    get: () => void miss('dispatchEvent', 'events', 'undefined'),
  });
  // Getters would make `'fetch' in globalThis` true.
  const watched = new Proxy(globalThis, {
    get(global, name): unknown {
      if (typeof name === 'string' && Object.hasOwn(absentGlobals, name)) miss(name, absentGlobals[name]!, 'undefined');
      return Reflect.get(global, name);
    },
  });
  Object.defineProperty(globalThis, 'globalThis', { value: watched });
}
