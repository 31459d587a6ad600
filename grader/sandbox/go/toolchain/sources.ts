/** Our own Go code, and the hashes that name what is built from it. Each is read once per process. */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { GoKata } from '#contract/judge/judged-kata.ts';
import { importable } from './importable.ts';

/** Texts by their paths in the module `dojo`. */
export type Sources = Readonly<Record<string, string>>;

export const engineFolder = dirname(import.meta.dirname);

const goFilesIn = (folder: string, prefix: string): Sources =>
  Object.fromEntries(
    readdirSync(folder)
      .filter((name) => name.endsWith('.go'))
      .sort()
      .map((name) => [`${prefix}/${name}`, readFileSync(join(folder, name), 'utf8')]),
  );

/** Our packages in the module. The folder `runtime` joins Go's own package instead. */
export const ownPackages = ['builder', 'remote', 'wire'] as const;

export const ownSources = (part: (typeof ownPackages)[number] | 'runtime'): Sources =>
  goFilesIn(join(engineFolder, part), part);

export const contractPathOf = ({ name, own }: GoKata): string => `dojo/${own?.name ?? name}`;
export const driverPathOf = ({ name }: GoKata): string => `dojo/drivers/${name}`;

export const kataSources = ({ name, contract, driverFolder, family }: GoKata): Sources => ({
  ...(contract !== undefined && { [`${name}/${name}.go`]: contract }),
  ...goFilesIn(driverFolder, `drivers/${name}`),
  ...(family && goFilesIn(family.folder, `families/${family.name}`)),
});

export const hashOf = (inputs: unknown): string =>
  createHash('sha256').update(JSON.stringify(inputs)).digest('hex').slice(0, 12);

let common: string | undefined;
/** Covers everything but the katas. */
export const commonHash = (): string =>
  (common ??= hashOf([
    importable,
    ...([...ownPackages, 'runtime'] as const).map(ownSources),
    ...['hooks.ts', 'module.ts', 'build-toolchain.ts'].map((file) =>
      readFileSync(join(import.meta.dirname, file), 'utf8'),
    ),
  ]));

const kataHashes = new Map<string, string>();
export function kataHash(kata: GoKata): string {
  if (!kataHashes.has(kata.driverFolder)) kataHashes.set(kata.driverFolder, hashOf(kataSources(kata)));
  return kataHashes.get(kata.driverFolder)!;
}
