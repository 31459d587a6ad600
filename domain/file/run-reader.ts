/** Runs a file's reader in a child process, so that no file can stall or exhaust the process that received it. */
import { execFile } from 'node:child_process';

export interface ReaderLimits {
  timeLimitMs: number;
  heapLimitMiB: number;
  outputLimitBytes: number;
}

export type ReaderEnd =
  | { kind: 'printed'; text: string }
  /** The file filled the heap or the call stack, and would do so again. */
  | { kind: 'too-complex' }
  /** The time ran out, or the system ended the child. On a busy machine, that can happen to any file. */
  | { kind: 'stopped' };

/** `command` is a module's path and its arguments. The module reads `input`, and prints its result. */
export function runReader(
  command: readonly string[],
  input: Uint8Array | string,
  { timeLimitMs, heapLimitMiB, outputLimitBytes }: ReaderLimits,
): Promise<ReaderEnd> {
  const args = [`--max-old-space-size=${heapLimitMiB}`, ...command];
  const options = { timeout: timeLimitMs, killSignal: 'SIGKILL', maxBuffer: outputLimitBytes } as const;
  return new Promise((resolve, reject) => {
    const child = execFile(process.execPath, args, options, (error, stdout, stderr) => {
      if (error === null) resolve({ kind: 'printed', text: stdout });
      else if (error.signal === 'SIGKILL' || error.signal === 'SIGTERM') resolve({ kind: 'stopped' });
      // A full heap aborts the child, and a full call stack throws a RangeError. Any other failure is our bug.
      else if (error.signal || stderr.includes('RangeError')) resolve({ kind: 'too-complex' });
      else reject(new Error('A file’s reader failed.', { cause: error }));
    });
    // The pipe breaks if the child ends early, and the callback reports why.
    child.stdin?.on('error', () => {}).end(input);
  });
}
