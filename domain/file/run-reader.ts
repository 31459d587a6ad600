/** Runs a file's reader in a child process, so that no file can stall or exhaust the process that received it. */
import { execFile } from 'node:child_process';

export interface ReaderLimits {
  timeLimitMs: number;
  heapLimitMiB: number;
  outputLimitBytes: number;
}

/**
 * `command` is a module's path and its arguments. Resolves to what the module printed after reading `input`, or to null
 * if it ran out of time or memory.
 */
export function runReader(
  command: readonly string[],
  input: Uint8Array | string,
  { timeLimitMs, heapLimitMiB, outputLimitBytes }: ReaderLimits,
): Promise<string | null> {
  const args = [`--max-old-space-size=${heapLimitMiB}`, ...command];
  const options = { timeout: timeLimitMs, killSignal: 'SIGKILL', maxBuffer: outputLimitBytes } as const;
  return new Promise((resolve, reject) => {
    const child = execFile(process.execPath, args, options, (error, stdout, stderr) => {
      if (error === null) resolve(stdout);
      // Both limits end the child with a signal, and a full call stack with a RangeError. Any other failure is our bug.
      else if (error.signal || stderr.includes('RangeError')) resolve(null);
      else reject(new Error('A file’s reader failed.', { cause: error }));
    });
    // The pipe breaks if the child ends early, and the callback reports why.
    child.stdin?.on('error', () => {}).end(input);
  });
}
