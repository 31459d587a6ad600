/** Node's flags for tests and checks. They keep every core busy, so V8's helper threads would only compete with them. */
export const thriftyHeap: readonly string[] = [
  '--min-semi-space-size=64',
  '--max-semi-space-size=64',
  '--initial-old-space-size=512',
  '--single-threaded-gc',
  '--no-flush-bytecode',
];

/** For a lot of code that each runs only briefly. Optimising it fully, or its WebAssembly, costs more than it saves. */
export const lightOptimising: readonly string[] = ['--max-opt=2', '--liftoff-only'];
