/** How we find a server on this machine, and what we get by starting it. */
import { spawnSync } from 'node:child_process';
import { accessSync, constants, realpathSync, statSync } from 'node:fs';
import { delimiter, isAbsolute, join } from 'node:path';
import { minuteMs } from '#contract/time-units.ts';

export interface Product {
  name: 'etcd' | 'ZooKeeper' | 'PostgreSQL' | 'Redis';
  /** Every copy on the machine, in the order of PATH. */
  find(machine: Machine): Installed[];
  /** Says what to install, if `find` finds nothing. */
  whyMissing(machine: Machine): string;
}

export interface Installed {
  name: Product['name'];
  path: string;
  start(signal?: AbortSignal): Promise<Throwaway>;
}

/** A server of our own on 127.0.0.1, with its data in a temporary folder. */
export interface Throwaway {
  name: Product['name'];
  /** As `127.0.0.1:PORT`, or for PostgreSQL as a URL. */
  address: string;
  version: string;
  /** Resolves once the server answers. Rejects if it has ended, or stays silent for a minute or more. */
  answers(signal?: AbortSignal): Promise<unknown>;
  /** Resolves once the server and its folder are gone. */
  remove(): Promise<void>;
}

export interface Machine {
  env: Readonly<Record<string, string | undefined>>;
  /** A file's real path, or undefined if it is missing or we may not use it so. */
  locate(file: string, use: 'read' | 'run'): string | undefined;
  /** What a program prints for `--version`. */
  versionOf(program: string): string;
}

export const thisMachine: Machine = {
  env: process.env,
  versionOf: (program) => spawnSync(program, ['--version'], { encoding: 'utf8', timeout: minuteMs }).stdout ?? '',
  locate(file, use) {
    try {
      accessSync(file, use === 'run' ? constants.X_OK : constants.R_OK);
      return statSync(file).isFile() ? realpathSync(file) : undefined;
    } catch {
      return undefined;
    }
  },
};

/** The real paths of the programs with any of these names, in the order of PATH. */
export function programsCalled(names: readonly string[], { env, locate }: Machine): string[] {
  const folders = (env.PATH ?? '').split(delimiter).filter((folder) => isAbsolute(folder));
  return [...new Set(folders.flatMap((folder) => names.flatMap((name) => locate(join(folder, name), 'run') ?? [])))];
}
