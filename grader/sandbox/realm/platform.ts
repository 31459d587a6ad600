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
  /** Loads the module. If that succeeds, it has done without anything that threw, so `missed` leaves that out. */
  loading<Exports>(load: () => Exports): Exports;
  /** See `Program.setDecoy`. */
  setDecoy(missed: Missed | null): void;
  hasDecoy(): boolean;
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
    const key = effect === 'frozen' ? name : `${name} ${effect}`;
    const use = inExecution.get(key) ?? { effect, message: site.message, site, times: 0 };
    use.times += 1;
    inExecution.set(key, use);
    inSubmission.set(name, inSubmission.get(name) ?? use);
    return site;
  };
  let decoyed: Missed | null = null;
  const errorFor = (name: string, want: Want): Error =>
    new ReferenceError(`${name} does not exist here.${adviceFor(want, instead)}`);
  installStandIns({
    refuse(name, want) {
      throw note(name, 'threw', errorFor(name, want));
    },
    read(name, want) {
      const site = note(name, 'undefined', errorFor(name, want));
      return decoyed?.error === `ReferenceError: ${site.message}` ? decoy(() => note(name, 'threw', site)) : undefined;
    },
  });
  const frozen = `Date is frozen here: it always returns the same time.${adviceFor('the time', instead)}`;

  return {
    askedForTime() {
      if (!inExecution.has('Date')) note('Date', 'frozen', new Error(frozen));
    },
    wasAskedForTime: () => inSubmission.has('Date'),
    restart: () => inExecution.clear(),
    loading(load) {
      const earlier = inExecution.size;
      const exports = load();
      for (const [key, { effect }] of [...inExecution].slice(earlier)) if (effect === 'threw') inExecution.delete(key);
      return exports;
    },
    setDecoy: (missed) => void (decoyed = missed),
    hasDecoy: () => decoyed !== null,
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

function decoy(used: () => void): unknown {
  const fail = (message: string): never => {
    used();
    throw new TypeError(message);
  };
  // Only a proxy of a constructor can trap `new`.
  return new Proxy(function () {}, {
    get: (_, key) => fail(`Cannot read properties of undefined (reading '${String(key)}')`),
    apply: () => fail('undefined is not a function'),
    construct: () => fail('undefined is not a constructor'),
  });
}

interface StandIns {
  /** For a bare name. */
  refuse(name: string, want: Want): never;
  /** For a property. */
  read(name: string, want: Want): unknown;
}

function installStandIns(standIns: StandIns): void {
  const holder = {};
  for (const [name, want] of Object.entries(absentGlobals)) {
    const refuse = (): never => standIns.refuse(name, want);
    Object.defineProperty(holder, name, { get: refuse, set: refuse });
  }
  Object.defineProperty(globalThis, absentHolder, { value: holder });

  // Reading a property must not throw, because that is how a program tests for it.
  Object.defineProperty(AbortSignal, 'timeout', {
    get: () => standIns.read('AbortSignal.timeout', 'to wait'),
  });
  Object.defineProperty(AbortSignal.prototype, 'dispatchEvent', {
    get: () => standIns.read('dispatchEvent', 'events'),
  });
  // Getters would make `'fetch' in globalThis` true.
  const watched = new Proxy(globalThis, {
    get(global, name): unknown {
      if (typeof name === 'string' && Object.hasOwn(absentGlobals, name))
        return standIns.read(name, absentGlobals[name]!);
      return Reflect.get(global, name);
    },
  });
  Object.defineProperty(globalThis, 'globalThis', { value: watched });
}
