/** Go needs a toolchain, which `grade` builds on first use with the machine's Go, or the release that it fetches. */
import type { Language } from '#contract/language/languages.ts';
import { ensureGo } from '#ops/build/ensure-go.ts';
import { NoGo } from '#ops/build/find-go.ts';
import { UsageError } from './exit-code.ts';

/** Throws a `UsageError` if the machine has no fitting Go, and an `OperatorError` if the build fails. */
export async function prepareLanguage(
  language: Language,
  warn: (line: string) => void,
  ensure = ensureGo,
): Promise<void> {
  if (language !== 'go') return;
  try {
    await ensure(warn, { fetches: false });
  } catch (error) {
    throw error instanceof NoGo ? new UsageError(`Cannot grade Go: ${error.message}`) : error;
  }
}
