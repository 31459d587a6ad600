/** When an isolate runs out of memory, V8 aborts the process and prints one of several messages. */

const lastWords =
  /is_heap_oom = 1|out of memory|heap limit|Allocation failed|Fatal JavaScript invalid (?:size|array length) error|invalid table size/i;

/** The signals for an abort or a trap, and the exit codes by which a shell reports them. */
const abruptEnds = new Set(['SIGABRT', 'SIGTRAP', 'SIGILL', 'SIGSEGV', 'exit 132', 'exit 133', 'exit 134', 'exit 139']);

/**
 * Decides from a process's exit and its last lines on stderr whether it ran out of memory. A submission cannot write to
 * stderr.
 */
export const diedOfMemory = (how: string, complaints: string): boolean =>
  abruptEnds.has(how) && lastWords.test(complaints);
