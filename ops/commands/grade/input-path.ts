import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { root } from '#ops/build/root.ts';

/** Finds a file to read in the user's `folder`, or else in the clone, from which older scripts name it. */
export function inputPath(typed: string, folder = '.'): string {
  const own = resolve(folder, typed);
  return [own, resolve(root, typed)].find((path) => existsSync(path)) ?? own;
}
