/** Something the operator can mend: told in one line, without a stack, and ended with exit code 1. */
export class OperatorError extends Error {
  override name = 'OperatorError';
}

/** Ends the process on what `main` throws: an OperatorError as its one line, anything else with its stack. */
export async function runCommand(main: () => Promise<void>): Promise<void> {
  try {
    await main();
  } catch (error) {
    if (error instanceof Error && error.name === 'AbortError') return exitWith(130); // Told to stop before anything ran.
    console.error(error instanceof OperatorError ? `quorum-dojo: ${error.message}` : error);
    await exitWith(1);
  }
}

/**
 * Ends the process once everything it printed has left it. A pipe takes 64 KiB at a time, and `process.exit` drops what still waits: the
 * end of a long output, which says what failed.
 */
export async function exitWith(code: number): Promise<never> {
  for (const stream of [process.stdout, process.stderr])
    await new Promise<void>((resolve) => stream.write('', () => resolve()));
  process.exit(code);
}
