/** What `grade` costs for a program on this machine: the whole command's CPU time, with the program and its replay. */
import { execFile, spawnSync } from 'node:child_process';
import { copyFile, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { minuteMs } from '#contract/time-units.ts';
import { kataFile, wrapping } from '#grader/exec/testing/commands.ts';
import { javaNode } from '#grader/exec/testing/java-node.ts';
import { shellWord } from '#ops/commands/help/shell-word.cjs';
import { commandFile, copySolution, startedFolder } from '#ops/commands/working-folder/testing/commands.ts';
import { atMost, type Figure, figuresOf, median, type Row } from './figures.ts';

const kata = 'raft-election';
const seeds = [1, 2, 3];

export async function measureExec(log: (line: string) => void): Promise<Figure[]> {
  const rows = [await rowOf('Node.js', wrapping(kata, kataFile(kata, 'solutions/plain.js')))];
  if (spawnSync('javac', ['-version']).status !== 0) {
    log('Cannot measure Java: this machine has no JDK.');
    return figuresOf(kata, rows);
  }
  const folder = await mkdtemp(join(tmpdir(), 'quorum-dojo-benchmark-'));
  try {
    const file = join(folder, 'Raft.java');
    await writeFile(file, javaNode());
    return figuresOf(kata, [...rows, await rowOf('Java, from its source', `java ${shellWord(file)}`)]);
  } finally {
    await rm(folder, { recursive: true });
  }
}

async function rowOf(language: string, command: string): Promise<Row> {
  const costs = [];
  for (const seed of seeds) costs.push(await timePass([kata, '--exec', command, '--seed', `${seed}`]));
  return [`CPU time, a pass with --exec in ${language}`, median(costs), 'ms', atMost(20_000)];
}

/** The register's pass in a built working folder, against Python's. The languages take turns, seed by seed. */
export async function measureWorkingFolders(): Promise<Figure[]> {
  const register = 'quorum-register';
  using python = await startedFolder(register, 'python');
  using java = await startedFolder(register, 'java');
  using rust = await startedFolder(register, 'rust');
  await copyFile(kataFile(register, 'solutions/skipped-write-back.py'), join(python.path, 'solution.py'));
  copySolution(register, 'java', java.path);
  copySolution(register, 'rust', rust.path);
  const folders = [python.path, java.path, rust.path];
  for (const folder of folders) await timePass([folder, '--schedules', '1']);
  const costs: number[][] = folders.map(() => []);
  for (const seed of seeds)
    for (const [index, folder] of folders.entries()) costs[index]!.push(await timePass([folder, '--seed', `${seed}`]));
  const [base, ...others] = costs.map(median);
  const rows = ['Java', 'Rust'].map((name, index): Row => [
    `CPU time, ${name} against Python`,
    others[index]! / base!,
    '×',
    atMost(3),
  ]);
  return figuresOf(register, [['CPU time, a pass in a working folder in Python', base!, 'ms'], ...rows]);
}

/** Rejects unless it passes. The last line of `times` has the CPU time of all that the shell waited for: `0m9.5s 0m2.1s`. */
async function timePass(given: string[]): Promise<number> {
  const args = [commandFile('grade'), ...given, '--json'];
  const { stdout } = await promisify(execFile)('sh', ['-c', '"$@" && times', 'sh', process.execPath, ...args]);
  const lines = stdout.trim().split('\n');
  const times = [...lines.at(-1)!.matchAll(/(\d+)m([\d.]+)s/g)];
  return times.reduce((sum, [, minutes, seconds]) => sum + Number(minutes) * minuteMs + Number(seconds) * 1_000, 0);
}
