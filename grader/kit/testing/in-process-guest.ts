/**
 * An unsandboxed guest for testing suites. The module becomes a function in this process, and each call evaluates it
 * anew.
 */
import { format } from 'node:util';
import { transformSync } from 'esbuild';
import type { Guest } from '../../../contract/judge-session.ts';
import { isPromising } from '../../sandbox/guest-module.ts';
import { createRandomness } from '../../sandbox/realm/randomness.ts';
import { unhandled } from './in-time.ts';

type Instantiate = (module: { exports: Record<string, unknown> }) => void;

const describe: Guest['describe'] = (thrown) => ({
  error: thrown instanceof Error ? `${thrown.name}: ${thrown.message}` : 'something else',
});

/**
 * Use it only for trusted sources, and not for benchmarks: unlike the sandbox, it does not freeze intrinsics. Set
 * `inSteps` if the caller runs microtasks between steps, so that the suite may wait for a handler's promises.
 */
export function inProcessGuest(source: string, { inSteps = false } = {}): Guest {
  const { code } = transformSync(source, { loader: 'ts', format: 'cjs', target: 'es2024' });
  const evaluate = new Function('module', 'Math', 'console', `const exports = module.exports;\n${code}`) as (
    module: { exports: Record<string, unknown> },
    math: Math,
    console: object,
  ) => ReturnType<Instantiate>;
  const virtualMath = Object.create(Math) as Math;
  const randomness = createRandomness();
  virtualMath.random = randomness.next;
  let heard: string[] | null = null;
  const log = (...values: unknown[]): void => void heard?.push(format(...values));
  const console = { log, info: log, warn: log, error: log, debug: log };
  return {
    promising: inSteps && isPromising(code),
    instantiate() {
      const module = { exports: {} };
      evaluate(module, virtualMath, console);
      return module.exports;
    },
    handOver: (value) => value,
    Error,
    describe,
    escaped: () => unhandled.splice(0).map((thrown) => ({ ...describe(thrown), thrown }))[0],
    locate: () => undefined,
    listen: (on) => void (heard = on ? [] : null),
    printed: () => heard?.splice(0).join('\n').slice(0, 2_000) ?? '',
    reseed: randomness.reseed,
  };
}
