/**
 * The judge's realm in a worker. Here hardening only makes a program behave as it does on the server, and keeps one
 * run from changing the next. The walls are the browser's: see frame.html.
 */
import type { Purpose } from '#contract/judge/runner.ts';
import { absentHolder } from '../sandbox/absent-globals.ts';
import type { Ask } from '../sandbox/child/drive-realm.ts';
import { programFile } from '../sandbox/module-wrapper.ts';
import { harden } from '../sandbox/realm/harden.ts';
import { openRealm, type Playable } from '../sandbox/realm/main.ts';
import type { ProgramModule } from '../sandbox/realm/own-realm.ts';
import { alignBuiltIns, type BuiltIns } from './built-ins.ts';
import { inSteps } from './stepping.ts';

/** The build defines it, with the Node.js that also runs the judge. */
declare const JUDGE_BUILT_INS: BuiltIns;

export interface BrowserRealm {
  ask: Ask<ProgramModule>;
  /** The names of the contract's exports. */
  exports: string[];
  /** The names of built-ins that the judge has and this browser lacks. */
  lacking: string[];
}

/** Hardening removes the global. */
const evaluate = Reflect.get(globalThis, 'eval') as (code: string) => unknown;

/** Compiles a wrapped module. `with` redirects exactly the free uses of absent globals, as the judge's parser does. */
export const compile = (code: string): ProgramModule =>
  evaluate(`with(${absentHolder})${code}\n//# sourceURL=${programFile}`) as ProgramModule;

/** Takes over this worker for good. Throws if the browser cannot serve the purpose. */
export function openBrowserRealm(worldScript: string, purpose: Purpose): BrowserRealm {
  const lacking = alignBuiltIns(globalThis, JUDGE_BUILT_INS);
  const world = evaluate(worldScript) as Playable;
  // A steered program need not have every export.
  const entry = openRealm(purpose === 'run' ? world : { ...world, exports: {} }, undefined, () => {
    try {
      removeInheritedGlobals();
      harden(Reflect.ownKeys(RegExp).filter((key) => !Reflect.getOwnPropertyDescriptor(RegExp, key)!.configurable));
    } catch (error) {
      // The server can take over a run, but cannot steer a learner's code.
      if (purpose === 'run') throw error;
    }
  });
  if (purpose === 'run' && !findsLines()) throw new Error('This browser cannot say where an error was thrown');
  return { ask: inSteps(entry), exports: Object.keys(world.exports), lacking };
}

/** Unlike an isolate's global object, a worker's inherits most of the platform. */
function removeInheritedGlobals(): void {
  const parentOf = (child: object) => Reflect.getPrototypeOf(child)!;
  for (let holder = parentOf(globalThis); holder !== Object.prototype; holder = parentOf(holder))
    for (const key of Reflect.ownKeys(holder)) Reflect.deleteProperty(holder, key);
}

const findsLines = (): boolean => String(compile('(() => new Error())')()['stack']).includes(`${programFile}:1:`);
