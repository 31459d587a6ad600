/** How Node runs the front, the page processes and the worker. */
export const serverFlags: readonly string[] = [
  // V8 starts with a small nursery, and shrinks it when idle. A rush of half-rendered pages would be copied many times.
  '--min-semi-space-size=32',
  // Below this many megabytes, a rush does not set off a collection of the whole heap.
  '--initial-old-space-size=256',
  // In a rush no core is free, so the collector's threads would only add the cost of working together.
  '--single-threaded-gc',
  // Ten times the default. Pages run a lot of code a little, and optimising it fully took a tenth of the CPU time just
  // when a class arrived. Maglev still compiles it early. Hastening Maglev too makes a mix of pages dearer.
  '--invocation-count-for-turbofan=30000',
  // A request runs through a lot of Node's code once. Huge pages save a twentieth of its time, with those below.
  '--use-largepages=silent',
];

/** A worker holds few jobs at once, so a larger nursery would only take memory from its sandboxes. */
export const workerFlags: readonly string[] = [...serverFlags, '--min-semi-space-size=8', '--max-semi-space-size=8'];

/** Only glibc reads this. An operator's own value wins. */
export const hugePages = { GLIBC_TUNABLES: process.env.GLIBC_TUNABLES ?? 'glibc.malloc.hugetlb=1' };
