/**
 * A submission's own realm in a warm isolate: a context that holds nothing of the judge's and ends with the submission.
 * It is hardened like any other, and also withholds every way to catch an error or to notice a frozen module (see
 * warm/withheld.ts).
 */
import type { ProgramRealm } from '#contract/judge/judge-session.ts';
import { bindingsKey } from '../module-wrapper.ts';
import { withheldMethods } from '../warm/withheld.ts';
import { freezeDeeply } from './freeze.ts';
import { installGlobals, type InstalledGlobals } from './install-globals.ts';
import { createHandOver } from './hand-over.ts';
import { harden } from './harden.ts';

/** The judge's handle on a submission's realm. The submission never sees this object. */
export interface OwnRealm extends ProgramRealm, Pick<InstalledGlobals, 'output' | 'world' | 'errors'> {
  module: ProgramModule;
  /** Evaluates the module: once only if it is stateless. */
  instantiate: ProgramModule;
  /** Whether anything was thrown in or through the submission's code. The warm isolate's answer is then void. */
  alarm: { threw: boolean };
}

/** Hardens this realm permanently, and returns the function that receives the submission's module. */
export function openOwnRealm(): (module: ProgramModule) => OwnRealm {
  const { output, world, errors } = installGlobals();
  output.beforeCapture(requireStack);
  withholdMethods();
  harden();
  const alarm = { threw: false };
  const handOver = createHandOver(alarm);
  return (module) => ({ module, instantiate: instancesOf(module), handOver, Error, output, world, errors, alarm });
}

/** A stateless module's wrapper lists its bindings. Once they are frozen, one instance can serve every node. */
function instancesOf(module: ProgramModule): ProgramModule {
  let shared: ReturnType<ProgramModule> | undefined;
  return () => {
    if (shared) return shared;
    const exports = module();
    if (!(bindingsKey in exports)) return Object.freeze(exports);
    freezeDeeply([exports]);
    return (shared = exports);
  };
}

function withholdMethods(): void {
  const refuse = (): never => {
    throw new TypeError('Withheld in a warm isolate');
  };
  // A proxy keeps the method's name and length.
  const trap = (holder: object, name: string, apply: ProxyHandler<typeof JSON.parse>['apply']): void =>
    void Object.defineProperty(holder, name, { value: new Proxy(Reflect.get(holder, name), { apply }) });
  for (const name of withheldMethods.Object) trap(Object, name, refuse);
  for (const name of withheldMethods.Array) trap(Array, name, refuse);
  // A reviver can make the parser write to a frozen object, and that write fails silently.
  trap(JSON, 'parse', (parse, _, [text, reviver]) => (reviver === undefined ? parse(text) : refuse()));
}

/** 128 KiB as arguments: far more stack than formatting a value takes. */
const ballast = new Array<undefined>(16_384);

/**
 * Throws near the end of the stack. The formatter would swallow that error, and its output would tell where the stack
 * ends.
 */
const requireStack = (): void => Reflect.apply(() => undefined, undefined, ballast);

/**
 * Evaluates the program's module afresh and returns the contract's exports, in an object that `wrapModule`'s code creates.
 */
export type ProgramModule = () => Readonly<Record<string, unknown>>;
