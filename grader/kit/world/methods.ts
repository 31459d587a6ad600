/** Checks that one of the program's objects has the contract's methods. */
import type { Misused } from '#grader/sim/world/guard.ts';
import type { Subject } from './subject.ts';

/** Throws a `Crash` unless all can be called. */
export function requireMethods(subject: Subject, className: string, holder: object, methods: readonly string[]): void {
  const uncallable = subject.touch(() => findUncallable(className, holder, methods));
  if (uncallable) throw subject.misuse(uncallable.message, uncallable.by);
}

/** Describes the first method that cannot be called, in a sentence without its full stop. Runs the program's getters. */
export function findUncallable(className: string, holder: object, methods: readonly string[]): Misused | undefined {
  const name = methods.find((method) => typeof Reflect.get(holder, method) !== 'function');
  if (name === undefined) return undefined;
  const hidden: unknown = Reflect.get(Object(Object.getPrototypeOf(holder)) as object, name, holder);
  if (typeof hidden !== 'function') return { message: `${className} has no ${name}() method`, by: undefined };
  return {
    message: `${className} has a field called ${name}, which hides its ${name}() method, so rename the field`,
    by: hidden,
  };
}
