/** A problem that the operator can fix. The command prints one line without a stack, and exits with code 1. */
export class OperatorError extends Error {
  override name = 'OperatorError';
}

/** Runs `main`, and exits if it throws. Prints an OperatorError as one line, and any other error with its stack. */
export async function runCommand(main: () => Promise<void>): Promise<void> {
  try {
    await main();
  } catch (error) {
    if (error instanceof Error && error.name === 'AbortError') return exitWith(130); // The command was stopped before anything ran.
    console.error(error instanceof OperatorError ? `quorum-dojo: ${error.message}` : error);
    await exitWith(1);
  }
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
