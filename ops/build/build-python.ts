/** Python's memory images, as a build product. A judge would otherwise build them on first use. */
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { OperatorError } from '#contract/command/failure.ts';
import { ensureImages } from '#grader/sandbox/python/image/images.ts';

export async function ensurePython(log: (line: string) => void, signal?: AbortSignal): Promise<void> {
  const katas = suiteFiles().flatMap(({ python }) => python ?? []);
  let began: number | undefined;
  const building = (): void => {
    log('Preparing Python …');
    began = performance.now();
  };
  try {
    await ensureImages(katas, building, signal);
  } catch (error) {
    signal?.throwIfAborted();
    throw new OperatorError(`preparing Python failed:\n${(error as Error).message}`);
  }
  if (began !== undefined) log(`  Python took ${((performance.now() - began) / 1000).toFixed(1)} s.`);
}
