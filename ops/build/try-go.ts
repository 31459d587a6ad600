/** Go for tests and benchmarks, which leave it out if it cannot be had. They never ask a module proxy. */
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { isToolchainBuilt } from '#grader/sandbox/go/toolchain/index.ts';
import { ensureGo } from './ensure-go.ts';
import { findGo, type Go, NoGo } from './find-go.ts';

type Log = (line: string) => void;

/** Returns the error instead of throwing it, if no Go of the right version can be had. */
export const tryFindGo = (log: Log, signal?: AbortSignal): Promise<Go | NoGo> =>
  findGo(log, { signal, usesModuleProxy: false }).catch((error: unknown) => {
    if (error instanceof NoGo) return error;
    throw error;
  });

/**
 * Builds the toolchain if need be. Returns why it cannot, if Go is missing. With the right version any failure throws,
 * because a mistake in our hooks looks like an unfit Go.
 */
export async function tryBuildGo(log: Log, signal?: AbortSignal): Promise<string | undefined> {
  if (isToolchainBuilt(suiteFiles())) return undefined;
  const go = await tryFindGo(log, signal);
  if (go instanceof NoGo) return go.message;
  await ensureGo(log, { signal, usesModuleProxy: false });
  return undefined;
}
