/** Unpacks another commit, and loads its judge, to measure against. */
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type * as Parsing from '#content/folder-files/parse-folder.ts';
import type * as Reading from '#content/folder-files/read-folder.ts';
import type * as Judging from '#content/kata-files/judged-folder.ts';
import type { EngineKind } from '#content/testing/solutions.ts';
import type { JudgedKata } from '#contract/judge/judged-kata.ts';
import type { billed, Judge, JudgeOptions } from '#grader/judge.ts';
import type * as Toolchain from '#grader/sandbox/go/toolchain/index.ts';
import { root } from '#ops/build/root.ts';

export interface EarlierJudge {
  /** The abbreviated hash. */
  commit: string;
  /** Where its files are. */
  folder: string;
  /** Whether that commit has a Python engine. */
  judgesPython: boolean;
  /** Builds that commit's toolchain with this Go. Undefined if it has no Go engine. */
  buildGo: ((executable: string) => Promise<void>) | undefined;
  /** Whether that commit has the kata's suite, and this engine for it. */
  judges(kata: string, engine?: EngineKind): boolean;
  /** Undefined if that commit does not count a job's CPU time. */
  billed: typeof billed | undefined;
  /** Reads a kata's folder with that commit's code. Undefined if it has no katas in folders. */
  judgedFolder: ((kataFolder: string) => Promise<JudgedKata>) | undefined;
  /** With that commit's katas, unless it is given others. */
  createJudge(options: Omit<JudgeOptions, 'katas'>, katas?: JudgedKata[]): Judge;
}

type JudgeModule = Pick<EarlierJudge, 'billed'> & { createJudge(options: object): Judge };

const judgedFolderFile = 'content/kata-files/judged-folder.ts';

/** Undefined if there is no such commit, or it has no judge. Its files are removed when this process exits. */
export async function checkOut(name: string): Promise<EarlierJudge | undefined> {
  const commit = resolve(`${name}^{commit}`);
  if (!commit || !resolve(`${commit}:grader/judge.ts`)) return undefined;
  // Inside the project, so that both judges use the same installed packages.
  const folder = folderUntilExit(join(root, '.checkout-'));
  const paths = ['contract', 'grader', 'content', 'package.json'].filter((path) => resolve(`${commit}:${path}`));
  unpack(commit, folder, paths);
  const { createJudge, billed } = (await import(join(folder, 'grader/judge.ts'))) as JudgeModule;
  const katas = await katasIn(folder);
  const judgesPython = existsSync(join(folder, 'grader/sandbox/python'));
  const toolchain = join(folder, 'grader/sandbox/go/toolchain/index.ts');
  const buildGo = existsSync(toolchain)
    ? async (executable: string) => ((await import(toolchain)) as typeof Toolchain).buildToolchain(executable, katas!)
    : undefined;
  const judges = (kata: string, engine: EngineKind = 'javascript'): boolean =>
    katas?.some((one) => one.slug === kata && (engine === 'javascript' || one[engine] !== undefined)) ??
    existsSync(join(folder, 'content/katas', kata, 'suite/index.ts'));
  return {
    commit,
    folder,
    judgesPython,
    buildGo,
    judges,
    billed,
    judgedFolder: existsSync(join(folder, judgedFolderFile)) ? (kataFolder) => readKata(folder, kataFolder) : undefined,
    createJudge: (options, chosen = katas) => createJudge({ ...options, katas: chosen }),
  };
}

async function readKata(checkout: string, kataFolder: string): Promise<JudgedKata> {
  const { readFolder } = (await import(join(checkout, 'content/folder-files/read-folder.ts'))) as typeof Reading;
  const { parseJudgedParts } = (await import(join(checkout, 'content/folder-files/parse-folder.ts'))) as typeof Parsing;
  const { judgedFolder } = (await import(join(checkout, judgedFolderFile))) as typeof Judging;
  const { description, suite, checks } = parseJudgedParts(readFolder(kataFolder));
  return judgedFolder(description, suite, checks);
}

/** Undefined for an older judge, which reads the catalogue itself. */
async function katasIn(folder: string): Promise<JudgedKata[] | undefined> {
  const file = join(folder, 'content/kata-files/suite-files.ts');
  return existsSync(file) ? ((await import(file)) as { suiteFiles(): JudgedKata[] }).suiteFiles() : undefined;
}

/** A new folder that is removed when this process exits, even by Ctrl-C. */
export function folderUntilExit(prefix: string): string {
  const folder = mkdtempSync(prefix);
  process.once('exit', () => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }));
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(130));
  return folder;
}

/** Writes these paths of a commit into a folder, or all of it if there are none. */
export function unpack(commit: string, folder: string, paths: readonly string[] = []): void {
  const archive = join(folder, 'commit.tar');
  execFileSync('git', ['archive', '--output', archive, commit, ...paths], { cwd: root });
  execFileSync('tar', ['-xf', archive], { cwd: folder });
  rmSync(archive);
}

/** The abbreviated hash of a git object. Undefined if there is none of that name. */
export function resolve(name: string): string | undefined {
  const found = spawnSync('git', ['rev-parse', '--verify', '--short', '--end-of-options', name], {
    cwd: root,
    encoding: 'utf8',
  });
  return found.status === 0 ? found.stdout.trim() : undefined;
}
