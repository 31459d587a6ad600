/** The exit codes of `grade`, `submit` and `live`, and the error for wrong usage. */
import type { Verdict } from '#contract/verdict/verdict.ts';

/** The internal error's code comes from sysexits.h. */
export const exitCodes = { passed: 0, notPassed: 1, usage: 2, internalError: 70 };

/** The exit code for a verdict. */
export function exitCodeOf(kind: Verdict['kind']): number {
  if (kind === 'passed') return exitCodes.passed;
  return kind === 'internal-error' ? exitCodes.internalError : exitCodes.notPassed;
}

/** A mistake that the user can put right. Its message is one line. */
export class UsageError extends Error {}
