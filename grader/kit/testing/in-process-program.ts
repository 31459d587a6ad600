/**
 * An unsandboxed program for testing suites. The module becomes a function in this process, and each call evaluates it
 * anew.
 */
import { format } from 'node:util';
import { transformSync } from 'esbuild';
import type { Program } from '#contract/judge/judge-session.ts';
import { isPromising } from '#grader/sandbox/module-wrapper.ts';
import { AbortController, AbortSignal } from '#grader/sandbox/realm/abort/abort-controller.ts';
import { DOMException } from '#grader/sandbox/realm/abort/dom-exception.ts';
import { createRandomness } from '#grader/sandbox/realm/randomness.ts';
import { unhandled } from './in-time.ts';

type Evaluate = (math: Math, console: object, ...classes: object[]) => Record<string, unknown>;

/** Node's own would end the test's process with a listener's error. */
const classes = { AbortController, AbortSignal, DOMException };

/** esbuild lists a module's exports at its end. Its CommonJS wrapper would cost a tenth of a suite's time. */
const returningExports = (code: string): string =>
  code.replace(
    /^export (\{[^}]*\});\s*$/m,
    (_, list: string) => `return ${list.replace(/(\S+) as ([\w$]+)/g, '$2: $1')};`,
  );

const describe: Program['describe'] = (thrown) => ({
  error: thrown instanceof Error ? `${thrown.name}: ${thrown.message}` : 'something else',
});

/**
 * Use it only for trusted sources, and not for benchmarks: unlike the sandbox, it does not freeze intrinsics. Set
 * `inSteps` if the caller runs microtasks between steps, so that the suite may wait for a handler's promises.
 */
export function inProcessProgram(source: string, { inSteps = false } = {}): Program {
  const { code } = transformSync(source, { loader: 'ts', format: 'esm', target: 'es2024' });
  const evaluate = new Function(
    'Math',
    'console',
    ...Object.keys(classes),
    `${returningExports(code)}\nreturn {};`,
  ) as Evaluate;
  const virtualMath = Object.create(Math) as Math;
  const randomness = createRandomness();
  virtualMath.random = randomness.next;
  let heard: string[] | null = null;
  const log = (...values: unknown[]): void => void heard?.push(format(...values));
  const console = { log, info: log, warn: log, error: log, debug: log };
  return {
    promising: inSteps && isPromising(code),
    instantiate: () => evaluate(virtualMath, console, ...Object.values(classes)),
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
