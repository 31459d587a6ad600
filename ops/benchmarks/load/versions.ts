/** Builds the versions that the benchmark measures: this folder's, and another commit's. */
import { execFile, spawnSync } from 'node:child_process';
import { copyFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { OperatorError } from '#contract/command/failure.ts';
import { root as ownRoot } from '#ops/build/root.ts';
import { folderUntilExit, resolve, unpack } from '../judge/check-out.ts';

export interface Version {
  name: string;
  /** The folder of its sources and its build. */
  root: string;
}

type Log = (line: string) => void;

/** This folder's version, then the other commit's, if any. */
export async function buildVersions(against: string | undefined, log: Log): Promise<[Version, Version?]> {
  const commit = against === undefined ? undefined : findCommit(against);
  const own = await build('this version', ownRoot, log);
  if (commit === undefined) return [own];
  const root = folderUntilExit(join(tmpdir(), 'quorum-dojo-build-'));
  unpack(commit, root);
  sharePackages(root);
  return [own, await build(commit, root, log)];
}

/** Throws unless the commit can build without starting, as every release but the first can. */
export function findCommit(name: string): string {
  const commit = resolve(`${name}^{commit}`);
  if (commit && resolve(`${commit}:ops/build.ts`)) return commit;
  throw new OperatorError(`${name} is not a commit that has ops/build.ts; give --against one from git log.`);
}

/**
 * Hard links, because Turbopack refuses a symbolic link out of its root. The copy's own bootstrap installs what
 * differs, or everything if the links fail.
 */
function sharePackages(root: string): void {
  const from = join(ownRoot, 'node_modules');
  const to = join(root, 'node_modules');
  if (spawnSync('cp', ['-al', from, to]).status !== 0) return rmSync(to, { recursive: true, force: true });
  rmSync(join(to, '.cache'), { recursive: true, force: true });
  // npm rewrites this file in place, which would change ours through the link.
  rmSync(join(to, '.package-lock.json'));
  copyFileSync(join(from, '.package-lock.json'), join(to, '.package-lock.json'));
}

async function build(name: string, root: string, log: Log): Promise<Version> {
  log(`Building ${name}, unless it is built …`);
  const building = promisify(execFile)(process.execPath, ['ops/bootstrap.cjs', 'ops/build.ts'], { cwd: root });
  await building.catch((error: Error) => {
    throw new OperatorError(`building ${name} failed:\n${error.message}`);
  });
  return { name, root };
}
