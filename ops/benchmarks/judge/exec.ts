/** What `grade --exec` costs: the whole command's CPU time, with both of the program's starts and the replay. */
import { execFile, spawnSync } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { minuteMs } from '#contract/time-units.ts';
import { verdictSchema } from '#contract/verdict/verdict.ts';
import { kataFile, wrapping } from '#grader/exec/testing/commands.ts';
import { javaNode } from '#grader/exec/testing/java-node.ts';
import { root } from '#ops/build/root.ts';
import { shellWord } from '#ops/commands/help/shell-word.cjs';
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
  for (const seed of seeds) costs.push(await processorMsOf(command, seed));
  return [`CPU time, a pass with --exec in ${language}`, median(costs), 'ms', atMost(20_000)];
}

/** The last line of the shell's `times` has the user and system time of all that it waited for: `0m9.5s 0m2.1s`. */
async function processorMsOf(command: string, seed: number): Promise<number> {
  const args = [join(root, 'ops/commands/grade.ts'), kata, '--exec', command, '--json', '--seed', `${seed}`];
  const { stdout } = await promisify(execFile)('sh', ['-c', '"$@" && times', 'sh', process.execPath, ...args]);
  const lines = stdout.trim().split('\n');
  const { schedules } = verdictSchema.parse(JSON.parse(lines[0]!));
  if (schedules !== 1_000) throw new Error(`${command} got ${schedules} schedules with seed ${seed}.`);
  const times = [...lines.at(-1)!.matchAll(/(\d+)m([\d.]+)s/g)];
  return times.reduce((sum, [, minutes, seconds]) => sum + Number(minutes) * minuteMs + Number(seconds) * 1_000, 0);
}
