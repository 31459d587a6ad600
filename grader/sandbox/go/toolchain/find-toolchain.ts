/** Finds the toolchain that today's sources were built into. */
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import type { GoKata, JudgedKata } from '#contract/judge/judged-kata.ts';
import { commonHash, engineFolder, kataHash } from './sources.ts';

/** Inside the sandbox's own folder, which its processes may read. Git ignores it. */
export const generatedFolder = join(engineFolder, 'generated');
export const toolchainFolder = (): string =>
  join(generatedFolder, `${commonHash()}-${process.platform}-${process.arch}`);
export const manifestFile = 'manifest.json';

const manifestSchema = z.object({
  release: z.string(),
  /** The hash of each kata's sources, by its package's name. */
  katas: z.record(z.string(), z.string()),
  /** The archive of each package, by its import path. */
  archives: z.record(z.string(), z.string()),
  /** Of every file, so that a copy that was cut short is built again. */
  sizes: z.record(z.string(), z.number()),
});
export type Manifest = z.infer<typeof manifestSchema>;
export type Toolchain = Manifest & { folder: string };

/** Undefined if it is missing, damaged, or older than one of these katas. */
export function findToolchain(katas: readonly GoKata[]): Toolchain | undefined {
  const folder = toolchainFolder();
  try {
    const manifest = manifestSchema.parse(JSON.parse(readFileSync(join(folder, manifestFile), 'utf8')));
    const isWhole = Object.entries(manifest.sizes).every(([file, size]) => statSync(join(folder, file)).size === size);
    const isCurrent = katas.every((kata) => manifest.katas[kata.name] === kataHash(kata));
    return isWhole && isCurrent ? { ...manifest, folder } : undefined;
  } catch {
    return undefined;
  }
}

export const goKatasOf = (katas: readonly JudgedKata[]): GoKata[] => katas.flatMap(({ go }) => go ?? []);

/** Takes less than a millisecond. */
export const isToolchainBuilt = (katas: readonly JudgedKata[]): boolean =>
  findToolchain(goKatasOf(katas)) !== undefined;
