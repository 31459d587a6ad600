/** Go's toolchain, as a build product. Building it switches nothing on: see added-go.ts. */
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { OperatorError } from '#contract/command/failure.ts';
import { buildToolchain, isToolchainBuilt, UnfitGo } from '#grader/sandbox/go/toolchain/index.ts';
import { reasonOf } from '#prisma/backup/reason.ts';
import { withGo, type Go, type Search } from './find-go.ts';
import { withStep } from './progress.cjs';

/**
 * Resolves to the Go that it built with, or undefined if the toolchain was up to date. Throws `NoGo`, or another
 * OperatorError if the build fails.
 */
export async function ensureGo(log: (line: string) => void, search: Search = {}): Promise<Go | undefined> {
  const katas = suiteFiles();
  if (isToolchainBuilt(katas)) return undefined;
  const build = async (go: Go): Promise<Go> => {
    await withStep(`Building Go’s toolchain with ${go.title}`, log, () =>
      buildToolchain(go.executable, katas, search.signal),
    );
    return go;
  };
  const explain = (error: unknown): never => {
    search.signal?.throwIfAborted();
    if (error instanceof UnfitGo) throw error;
    const { code, path, message } = error as NodeJS.ErrnoException;
    throw new OperatorError(
      typeof code === 'string' && path
        ? `cannot build Go’s toolchain in ${path}: ${reasonOf(error)}.`
        : `building Go’s toolchain failed:\n${message}`,
    );
  };
  return withGo((go) => build(go).catch(explain), log, search);
}
