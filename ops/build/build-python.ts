/** Python's memory images, as a build product. A judge would otherwise build them on first use. */
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { OperatorError } from '#contract/command/failure.ts';
import { ensureImages } from '#grader/sandbox/python/image/images.ts';
import { beginStep, type ProgressStep } from './progress.cjs';

export async function ensurePython(log: (line: string) => void, signal?: AbortSignal): Promise<void> {
  const katas = suiteFiles().flatMap(({ python }) => python ?? []);
  let step: ProgressStep | undefined;
  try {
    await ensureImages(katas, () => (step = beginStep('Preparing Python', log)), signal);
  } catch (error) {
    step?.drop();
    signal?.throwIfAborted();
    throw new OperatorError(`preparing Python failed:\n${(error as Error).message}`);
  }
  step?.end();
}
