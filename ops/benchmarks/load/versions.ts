/** Builds the versions that the benchmark measures: this folder's, and another commit's. */
import { execFile, execFileSync, spawnSync } from 'node:child_process';
import { copyFileSync, cpSync, existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve as absolute } from 'node:path';
import { promisify } from 'node:util';
import { OperatorError } from '#contract/command/failure.ts';
import { folderUntilExit, resolve, unpack } from '../judge/check-out.ts';
import { openMeter } from './meter.ts';
import type { Options } from './options.ts';
import { root as ownRoot } from '#ops/build/root.ts';

export interface Version {
  name: string;
  /** The folder of its sources and its build. */
  root: string;
  /** The CPU time of a clean build, without installing and generating. Null unless that was asked for. */
  buildMs: number | null;
}

type Log = (line: string) => void;

/** This folder's version, then the other commit's, if any. */
export async function buildVersions({ against, keep, phases }: Options, log: Log): Promise<Version[]> {
  const commit = against === undefined ? undefined : findCommit(against);
  const clean = phases.includes('build');
  const scratch = (): string => folderUntilExit(join(tmpdir(), 'quorum-dojo-build-'));
  const own = await build('this version', clean ? copyOwn(scratch()) : ownRoot, clean, log);
  if (commit === undefined) return [own];
  const root = join(keep === undefined ? scratch() : absolute(keep), `quorum-dojo-${commit}`);
  if (clean) rmSync(root, { recursive: true, force: true });
  if (!existsSync(root)) copyCommit(commit, root);
  return [own, await build(commit, root, clean, log)];
}

/** Throws unless the commit has the drafts' route, in Next or in the front. */
export function findCommit(name: string): string {
  const commit = resolve(`${name}^{commit}`);
  if (commit && ['app/api/drafts', 'app/_server/hot'].some((folder) => resolve(`${commit}:${folder}`))) return commit;
  throw new OperatorError(`${name} is not a commit whose site saves drafts; give --against one from git log.`);
}

/** With changes that are not committed yet, and without anything that git ignores. */
function copyOwn(root: string): string {
  const list = ['ls-files', '-z', '--cached', '--others', '--exclude-standard'];
  for (const file of execFileSync('git', list, { cwd: ownRoot, encoding: 'utf8' }).split('\0'))
    if (file !== '' && existsSync(join(ownRoot, file))) cpSync(join(ownRoot, file), join(root, file));
  sharePackages(root);
  return root;
}

/** The folder gets its name last, so that a later run never takes half a copy for a whole one. */
function copyCommit(commit: string, root: string): void {
  const unfinished = `${root}.unfinished`;
  rmSync(unfinished, { recursive: true, force: true });
  mkdirSync(unfinished, { recursive: true });
  unpack(commit, unfinished);
  sharePackages(unfinished);
  renameSync(unfinished, root);
}

/**
 * Hard links, because Turbopack refuses a symbolic link out of its root. The copy's own bootstrap installs what
 * differs, or everything if the links fail.
 */
function sharePackages(root: string): void {
  const [from, to] = [join(ownRoot, 'node_modules'), join(root, 'node_modules')];
  if (spawnSync('cp', ['-al', from, to]).status !== 0) return rmSync(to, { recursive: true, force: true });
  rmSync(join(to, '.cache'), { recursive: true, force: true });
  // npm rewrites this file in place, which would change ours through the link.
  rmSync(join(to, '.package-lock.json'));
  copyFileSync(join(from, '.package-lock.json'), join(to, '.package-lock.json'));
}

/** What ops/build.ts does, for a commit from before that file. */
const buildSite = `import { ensure, site } from './ops/products.ts'; await ensure(site(), console.log);`;

async function build(name: string, root: string, clean: boolean, log: Log): Promise<Version> {
  const run = (program: string, ...args: string[]) =>
    promisify(execFile)(program, args, { cwd: root }).catch((error: Error) => {
      throw new OperatorError(`building ${name} failed:\n${error.message}`);
    });
  log(`Building ${name}${clean ? ' from scratch' : ', unless it is built'} …`);
  // Through npm, because the module's path differs between commits.
  await run('npm', 'run', 'generate');
  const command = existsSync(join(root, 'ops/build.ts')) ? ['ops/build.ts'] : ['--input-type=module', '-e', buildSite];
  // In a meter's terms, every descendant of a worker is its sandbox.
  const { sandbox } = await openMeter(new Map([[process.pid, 'worker']])).during(() =>
    run(process.execPath, ...command),
  );
  return { name, root, buildMs: clean ? sandbox : null };
}
