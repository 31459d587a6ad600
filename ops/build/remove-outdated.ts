/**
 * Removes Python's images and Go's toolchains that today's sources do not use. Only a start does so: any other command
 * may run beside a worker that began with older sources.
 */
import { readdir, rm, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { findToolchain, goKatasOf } from '#grader/sandbox/go/toolchain/index.ts';
import { imageFilesOf } from '#grader/sandbox/python/image/images.ts';

const dayMs = 86_400_000;

export async function removeOutdated(): Promise<void> {
  const katas = suiteFiles();
  const images = katas.flatMap(({ python }) => (python ? imageFilesOf(python) : []));
  const toolchain = findToolchain(goKatasOf(katas));
  // The code may be read-only.
  await Promise.allSettled([
    keepOnly(images.flatMap(({ module, image }) => [module, image])),
    keepOnly(toolchain ? [toolchain.folder] : []),
  ]);
}

/** Removes the neighbours of these paths, except the last day's, which another command may be writing. */
export async function keepOnly(paths: readonly string[]): Promise<void> {
  for (const folder of new Set(paths.map((path) => dirname(path))))
    for (const name of await readdir(folder)) {
      const path = join(folder, name);
      if (!paths.includes(path) && Date.now() - (await stat(path)).mtimeMs > dayMs) await rm(path, { recursive: true });
    }
}
