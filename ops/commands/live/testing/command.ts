/** Runs the live command as a user does, and looks for what it leaves behind. */
import { execFileSync, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { afterAll } from 'vitest';
import { root } from '#ops/build/root.ts';
import type { Installed } from '../servers/installed.ts';

export interface File {
  file: string;
  source: string | Buffer;
}

/** Call it at the top of a test file, whose end removes the runs' folders. */
export function liveCommand<Result>() {
  const scratch = mkdtempSync(join(tmpdir(), 'live tests '));
  afterAll(() => rmSync(scratch, { recursive: true }));
  return (kata: string, { file, source }: File, path: string, ...flags: string[]) => {
    const folder = mkdtempSync(join(scratch, 'run '));
    const temporary = join(folder, 'tmp');
    mkdirSync(temporary);
    writeFileSync(join(folder, file), source);
    const command = spawn(process.execPath, [join(root, 'ops/commands/live.ts'), kata, file, '--json', ...flags], {
      cwd: folder,
      env: { ...process.env, PATH: path, TMPDIR: temporary },
    });
    const printed = { stdout: '', stderr: '' };
    for (const name of ['stdout', 'stderr'] as const)
      command[name].setEncoding('utf8').on('data', (text: string) => (printed[name] += text));
    const exited = new Promise<number | null>((resolve) => command.on('close', resolve));
    const ended = async () => ({ code: await exited, ...printed, result: JSON.parse(printed.stdout) as Result });
    return { command, printed, exited, ended, litter: () => readdirSync(temporary) };
  };
}

/** A PATH on which the command finds this copy first. */
export const pathTo = ({ path }: Installed): string =>
  [dirname(path.replace(/lib\/\*$/, 'bin/*')), process.env.PATH].join(delimiter);

export function processes(): { pid: number; parent: number; group: number; state: string }[] {
  const rows = execFileSync('ps', ['-A', '-o', 'pid=,ppid=,pgid=,stat='], { encoding: 'utf8' }).trim().split('\n');
  return rows
    .map((row) => row.trim().split(/\s+/) as [string, string, string, string])
    .map(([pid, parent, group, state]) => ({ pid: +pid, parent: +parent, group: +group, state }))
    .filter(({ state }) => !state.startsWith('Z'));
}

export const longWait = { timeout: 200_000, interval: 100 };
