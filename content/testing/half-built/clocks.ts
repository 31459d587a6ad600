/** Clocks whose later functions still say, as the starter's do, that they are not written. */
import type { Unbuilding } from './cuts.ts';

const without = (holds: number, javascript: string, python: string, go: string): Unbuilding['steps'][number] => ({
  holds,
  javascript: [
    [
      new RegExp(`^(export function ${javascript}\\(.*)[^]*?^}`, 'm'),
      `$1\n  throw new Error('${javascript} is not written yet');\n}`,
    ],
  ],
  python: [
    [
      new RegExp(`^(def ${python}\\(.*)(\\n+ .*)+`, 'm'),
      `$1\n    raise NotImplementedError("${python} is not written yet")`,
    ],
  ],
  go: [[new RegExp(`^(func ${go}\\(.*)[^]*?^}`, 'm'), `$1\n\tpanic("${go} is not written yet")\n}`]],
});

export const clocks: Unbuilding = {
  solutions: { javascript: 'class-and-loops.ts', python: 'lists-and-sets.py', go: 'structs-and-slices.go' },
  steps: [
    without(3, 'verify', 'verify', 'Verify'),
    without(2, 'concurrentPairs', 'concurrent_pairs', 'ConcurrentPairs'),
    without(1, 'simulate', 'simulate', 'Simulate'),
  ],
};
