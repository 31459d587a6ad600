/** Starts and grades working folders, for tests and the benchmark. */
import { execFile } from 'node:child_process';
import { copyFileSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { type LocalLanguage, localTraits } from '#contract/language/local-languages.ts';
import { root } from '#ops/build/root.ts';
import type { Environment } from '../../submit/read-site.ts';
import { startKata, type StartRequest } from '../start.ts';

/** Its path has a space and a quotation mark, which a shell would misread. */
export const scratchFolder = () => mkdtempDisposableSync(join(tmpdir(), "learner's folder "));

export async function start(request: StartRequest, env: Environment = {}): Promise<{ code: number; said: string }> {
  const lines: string[] = [];
  const say = (line: string): void => void lines.push(line);
  let nowMs = 0;
  const clock = { nowMs: () => nowMs, pause: (ms: number) => Promise.resolve((nowMs += ms)) };
  const code = await startKata(request, { env, colours: false, print: say, warn: say, clock });
  return { code, said: lines.join('\n') };
}

export async function startedFolder(kata: string, language: string) {
  const folder = scratchFolder();
  const { code, said } = await start({ kata, language, folder: folder.path });
  if (code !== 0) throw new Error(said);
  return folder;
}

export const commandFile = (name: string): string => join(root, 'ops/commands', `${name}.ts`);

export const run = (cwd: string, [name, ...args]: string[], env: Environment = {}) =>
  new Promise<{ code: number; stdout: string; stderr: string }>((resolve) => {
    const options = { cwd, env: { ...process.env, ...env }, maxBuffer: 2 ** 25 };
    execFile(process.execPath, [commandFile(name!), ...args], options, (error, stdout, stderr) =>
      resolve({ code: error ? Number(error.code) : 0, stdout, stderr }),
    );
  });

/** `name` is a folder in ./solutions. */
export function copySolution(name: string, language: LocalLanguage, folder: string): string {
  const { solution } = localTraits[language];
  copyFileSync(join(import.meta.dirname, 'solutions', name, basename(solution)), join(folder, solution));
  return join(folder, solution);
}

/** Returns the line on which the replacement begins. */
export function edit(file: string, part: string, replacement: string): number {
  const [before, after, ...more] = readFileSync(file, 'utf8').split(part);
  if (after === undefined || more.length > 0) throw new Error(`${file} must have ${part} exactly once.`);
  writeFileSync(file, before + replacement + after);
  return before!.split('\n').length;
}
