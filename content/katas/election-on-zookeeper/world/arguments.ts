/** Checks the arguments of a program's calls. They are primitives and functions, so reading them runs none of its code. */
import { described } from '#grader/sim/described.ts';
import { Misuse } from '#grader/sim/misuse.ts';
import type { CreateMode, Watcher } from '../api.d.ts';
import type { Operation } from './calls.ts';

/** The contract states them. */
export const sizes = { pathMax: 200, dataMax: 1_000, openSessionsMax: 20 } as const;

const modes: readonly CreateMode[] = ['PERSISTENT', 'EPHEMERAL', 'PERSISTENT_SEQUENTIAL', 'EPHEMERAL_SEQUENTIAL'];

export interface Asked {
  operation: Operation;
  watcher?: Watcher;
}

/** A sequential znode's name may be its number alone, so its path may end in a slash. */
function readPath(name: string, path: unknown, sequential = false): string {
  if (typeof path !== 'string' || !path.startsWith('/'))
    throw new Misuse(`${name} takes a whole path first, such as "/jobs/n-0000000007", not ${described(path)}.`);
  if (path.length > sizes.pathMax)
    throw new Misuse(`${name} got a path of ${path.length} characters. The limit is ${sizes.pathMax}.`);
  if (/[^ -~]/.test(path)) throw new Misuse(`${name} takes a path of printable ASCII, not ${described(path)}.`);
  if (path !== '/' && /\/\.{0,2}(\/|$)/.test(sequential ? `${path}0` : path))
    throw new Misuse(`${name} got the path ${described(path)}, but no name in a path may be empty, "." or "..".`);
  return path;
}

export function readCreate(path: unknown, data: unknown, givenMode: unknown): Asked {
  const mode = modes.find((one) => one === givenMode);
  if (!mode)
    throw new Misuse(`create takes a mode third, such as "EPHEMERAL_SEQUENTIAL", not ${described(givenMode)}.`);
  if (typeof data !== 'string') throw new Misuse(`create takes a string as its data, not ${described(data)}.`);
  if (data.length > sizes.dataMax)
    throw new Misuse(`create got ${data.length} characters of data. The limit is ${sizes.dataMax}.`);
  return { operation: { name: 'create', path: readPath('create', path, mode.endsWith('SEQUENTIAL')), data, mode } };
}

export function readLook(name: 'exists' | 'getData' | 'getChildren', givenPath: unknown, watcher: unknown): Asked {
  const path = readPath(name, givenPath);
  if (watcher === undefined || watcher === null) return { operation: { name, path, watch: false } };
  if (typeof watcher !== 'function')
    throw new Misuse(`${name} takes a function as its watcher, not ${described(watcher)}.`);
  return { operation: { name, path, watch: true }, watcher: watcher as Watcher };
}

export function readDelete(path: unknown, version: unknown = -1): Asked {
  if (typeof version !== 'number' || !Number.isSafeInteger(version))
    throw new Misuse(`delete takes a whole number as its version, not ${described(version)}.`);
  return { operation: { name: 'delete', path: readPath('delete', path), version } };
}
