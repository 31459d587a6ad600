/** The program's module as the suite sees it. */
import type { ExportKind, Program } from '#contract/judge/judge-session.ts';
import { isPromising } from '../module-wrapper.ts';
import type { Output } from './console.ts';
import type { Errors } from './errors.ts';
import type { OwnRealm, ProgramModule } from './own-realm.ts';
import { FieldReader } from './read-fields.ts';
import type { VirtualWorld } from './virtual-world.ts';

/** Creates a program whose instances share nothing with each other. */
export function createProgram(evaluate: ProgramModule, world: VirtualWorld, output: Output, errors: Errors): Program {
  const module = sourceOf.call(evaluate);
  const ownTextOf = (made: object): string => {
    const text = attemptText(made);
    return module.includes(text) ? text : '';
  };
  let reader: FieldReader | undefined;
  return {
    promising: isPromising(module),
    instantiate: () => Object.freeze(evaluate()),
    handOver: (value) => value,
    Error,
    describe: errors.describe,
    locate: (seen) =>
      typeof seen === 'function'
        ? beginningOf(seen, module)
        : Error.isError(seen)
          ? errors.calledFrom(seen)
          : undefined,
    listen(on) {
      // Only a proxy could notice being inspected, and the program cannot create one without using one of these names.
      const mayInspect = on && !/\b(?:Proxy|globalThis)\b/.test(module);
      output.listen(on, mayInspect);
      reader = mayInspect ? new FieldReader(ownTextOf) : undefined;
    },
    fieldsOf(holder, handed) {
      try {
        return reader?.fieldsOf(holder, handed) ?? [['this', { unreadable: 'code' }]];
      } catch {
        return undefined;
      }
    },
    printed: output.captured,
    discardOutput: output.discard,
    reseed(seed) {
      world.reseed(seed);
      output.restart();
    },
  };
}

/** The same for a module that lives in a realm of its own. */
export function createWarmProgram(realm: OwnRealm): Program {
  const { module, instantiate, handOver, world, output, errors, alarm } = realm;
  return {
    ...createProgram(module, world, output, errors),
    instantiate,
    handOver,
    Error: realm.Error,
    describe() {
      alarm.threw = true;
      return { error: 'Thrown in a warm isolate' };
    },
  };
}

/** Describes the first export whose kind differs from the contract's. Undefined if all match. */
export function wrongKind(
  exports: Readonly<Record<string, unknown>>,
  contract: Readonly<Record<string, ExportKind>>,
): string | undefined {
  for (const [name, kind] of Object.entries(contract)) {
    const found = kindOf(exports[name]);
    const fits =
      found === kind ||
      (kind === 'class' && found === 'constructor function') ||
      (kind === 'function' && found === 'constructor function');
    if (!fits) return `${name} must be ${article(kind)}, but it is ${article(found)}.`;
  }
  return undefined;
}

/** How many UTF-16 units of a string export are checked. */
const textUnitsMax = 20_000;

/** The exports that the contract declares as strings, cut to the length that is checked. */
export const textsOf = (
  exports: Readonly<Record<string, unknown>>,
  contract: Readonly<Record<string, ExportKind>>,
): Record<string, string> =>
  Object.fromEntries(
    Object.entries(contract).flatMap(([name, kind]) => {
      const text = exports[name];
      return kind === 'string' && typeof text === 'string' ? [[name, text.slice(0, textUnitsMax)]] : [];
    }),
  );

const article = (kind: string): string =>
  kind === 'null' || kind === 'undefined' ? kind : `${/^[aeio]/.test(kind) ? 'an' : 'a'} ${kind}`;

const nameUnitsMax = 100;

const sourceOf = Function.prototype.toString;

/** Finds a function's name, and by its text where it begins in its module. Undefined if that text occurs twice. */
function beginningOf(made: object, module: string): ReturnType<Program['locate']> {
  const text = attemptText(made);
  const at = module.indexOf(text);
  // Native functions, bound functions and proxies have no text of their own.
  if (at < 0 || text.endsWith('{ [native code] }') || module.includes(text, at + 1)) return undefined;
  const before = module.slice(0, at).split('\n');
  const name = Reflect.getOwnPropertyDescriptor(made, 'name')?.value as unknown;
  const within = typeof name === 'string' ? name.slice(0, nameUnitsMax) : '';
  return { line: before.length, column: before.at(-1)!.length + 1, within };
}

function kindOf(value: unknown): string {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'array';
  if (typeof value !== 'function') return typeof value;
  // A function that has its own `prototype` object, writable or not, and no class syntax works with or without `new`.
  const text = attemptText(value);
  if (text.startsWith('class')) return 'class';
  return Reflect.getOwnPropertyDescriptor(value, 'prototype')?.value !== undefined &&
    !/^(?:async|function\s*\*)/.test(text)
    ? 'constructor function'
    : 'function';
}

const attemptText = (value: object): string => {
  try {
    return sourceOf.call(value).trimStart();
  } catch {
    return '';
  }
};
