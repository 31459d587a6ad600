/** How we find a server on this machine, and what we must know to start it. */
import { accessSync, constants, realpathSync, statSync } from 'node:fs';
import { delimiter, isAbsolute, join } from 'node:path';

export interface Product {
  name: 'etcd' | 'ZooKeeper';
  /** Every copy on the machine, in the order of PATH. */
  find(machine: Machine): Installed[];
  /** Says what to install, if `find` finds nothing. */
  whyMissing(machine: Machine): string;
}

export interface Installed {
  name: Product['name'];
  path: string;
  /** The command for a server that listens on 127.0.0.1 only. Clients use the first port. */
  launch(folder: string, ports: readonly [number, number]): { command: string[]; env: Record<string, string> };
  /** Resolves with the server's version if it is ready to serve, and otherwise rejects. */
  probe(port: number, signal: AbortSignal): Promise<string>;
}

export interface Machine {
  env: Readonly<Record<string, string | undefined>>;
  /** A file's real path, or undefined if it is missing or we may not use it so. */
  locate(file: string, use: 'read' | 'run'): string | undefined;
}

export const thisMachine: Machine = {
  env: process.env,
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
