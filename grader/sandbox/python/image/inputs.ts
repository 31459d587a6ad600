/** Everything that goes into an image. */
import { globSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, join } from 'node:path';
import type { PythonKata } from '#contract/judge/judged-kata.ts';

/** What build-images.ts is to write: the module, and an image for each kata. */
export interface Order {
  module: string;
  images: { kata: PythonKata; file: string }[];
}

const engineFolder = dirname(import.meta.dirname);
const read = (...path: string[]): string => readFileSync(join(...path), 'utf8');

export const pyodideFile = (name: string): string =>
  join(dirname(createRequire(import.meta.url).resolve('pyodide/package.json')), name);

export const pyodideVersion = (): string =>
  (JSON.parse(read(pyodideFile('package.json'))) as { version: string }).version;

/** `modules` holds each module's source by its name. */
export function readRuntime(): { boot: string; modules: Record<string, string> } {
  const files = globSync('{runtime,remote,guard,library}/*.py', { cwd: engineFolder });
  const modules = files.map((file) => [basename(file, '.py'), read(engineFolder, file)] as const);
  modules.sort(([one], [other]) => (one < other ? -1 : 1));
  return { boot: read(engineFolder, 'image', 'boot.py'), modules: Object.fromEntries(modules) };
}

/** The arguments of `load_kata` in boot.py. */
export const readKata = ({ module, stub, driverFile }: PythonKata): string[] => [module, stub, read(driverFile)];

/** What decides the bytes of every kata's image. */
export const commonInputs = (): string[] => [
  pyodideVersion(),
  JSON.stringify(readRuntime()),
  ...['boot-system.ts', 'build-images.ts', 'insides.ts', 'regions.ts', 'slim-module.ts'].map((file) =>
    read(engineFolder, 'image', file),
  ),
  ...['calendar.ts', 'instance.ts'].map((file) => read(engineFolder, 'transport', file)),
];
