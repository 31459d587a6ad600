/** A problem that the operator can fix. The command prints one line without a stack, and exits with code 1. */
export class OperatorError extends Error {
  override name = 'OperatorError';
}

/**
 * Runs `main`, and exits if it throws. Prints an OperatorError or a full disk as one line, and any other error with its
 * stack.
 */
export async function runCommand<Result>(main: () => Result | Promise<Result>): Promise<Result> {
  try {
    return await main();
  } catch (error) {
    if (error instanceof Error && error.name === 'AbortError') return exitWith(130); // The command was stopped before anything ran.
    const line = error instanceof OperatorError ? error.message : fullDiskLine(error);
    console.error(line === undefined ? error : `quorum-dojo: ${line}`);
    return exitWith(1);
  }
}

/** Any write can meet a full disk. Node.js gives a code, and PostgreSQL's programs quote the system's words. */
function fullDiskLine(error: unknown): string | undefined {
  if (!(error instanceof Error)) return undefined;
  const { code, path, syscall } = error as NodeJS.ErrnoException;
  // Linux also says ENOSPC when it can watch no more files.
  if (syscall === 'watch') return undefined;
  const isFull = code === 'ENOSPC' || code === 'EDQUOT' || /No space left on device|quota exceeded/.test(error.message);
  return isFull ? `the disk${path ? ` that holds ${path}` : ''} is full; free up space, then try again.` : undefined;
}

/**
 * Exits once all output is flushed. A pipe takes 64 KiB at a time and `process.exit` drops the rest, which would lose
 * the end of a long output, where the failure is.
 */
export async function exitWith(code: number): Promise<never> {
  for (const stream of [process.stdout, process.stderr])
    await new Promise<void>((resolve) => stream.write('', () => resolve()));
  process.exit(code);
}
