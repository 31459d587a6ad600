/**
 * Removes Python's images and Go's toolchains that today's sources do not use. Only a start does so: any other command
 * may run beside a worker that began with older sources.
 */
import { readdir, rm, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { dayMs } from '#contract/time-units.ts';
import { findToolchain, goKatasOf } from '#grader/sandbox/go/toolchain/index.ts';
import { imageFilesOf } from '#grader/sandbox/python/image/images.ts';

/** Never throws: the code may be read-only, and a start goes on without a language that it cannot build. */
export async function removeOutdated(): Promise<void> {
  await Promise.allSettled([removeImages(), removeToolchains()]);
}

async function removeImages(): Promise<void> {
  const images = suiteFiles().flatMap(({ python }) => (python ? imageFilesOf(python) : []));
  await keepOnly(images.flatMap(({ module, image }) => [module, image]));
}

async function removeToolchains(): Promise<void> {
  const toolchain = findToolchain(goKatasOf(suiteFiles()));
  if (toolchain) await keepOnly([toolchain.folder]);
}

/** Removes the neighbours of these paths, except the last day's, which another command may be writing. */
export async function keepOnly(paths: readonly string[]): Promise<void> {
  for (const folder of new Set(paths.map((path) => dirname(path))))
    for (const name of await readdir(folder)) {
      const path = join(folder, name);
      if (!paths.includes(path) && Date.now() - (await stat(path)).mtimeMs > dayMs) await rm(path, { recursive: true });
    }
}
