import { spawn } from 'node:child_process';
import { constants, setPriority } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { stripVTControlCharacters } from 'node:util';
import { beginStep } from '../build/progress.cjs';
import { root } from '../build/root.ts';
import { countIn } from './test-progress.ts';
import { lightOptimising, thriftyHeap } from './v8-flags.ts';

/** A failed check: one line, and its tool's output. */
export class StepFailure extends Error {
  override name = 'StepFailure';
  readonly output: string;

  constructor(line: string, output: string) {
    super(line);
    this.output = output;
  }
}

export interface TestStep {
  name: string;
  command: string;
  args: string[];
  env?: Record<string, string>;
  /** The step runs at the lowest priority, and so mostly when a core would be idle. */
  yields?: boolean;
}

export const scriptStep = (name: string, file: string, ...args: string[]): TestStep => ({
  name,
  command: process.execPath,
  args: [...thriftyHeap, ...lightOptimising, file, ...args],
});

export const toolStep = (name: string, program: string, ...args: string[]): TestStep =>
  scriptStep(name, join(root, 'node_modules/.bin', program), ...args);

/**
 * Runs a tool from the repository's root, and shows its progress and duration. If it fails, throws a StepFailure with
 * the rest of its output.
 */
export async function runStep(step: TestStep, log: (line: string) => void, signal: AbortSignal): Promise<void> {
  const { name, command, args, env, yields = false } = step;
  const progress = beginStep(name, log, { announces: false });
  const child = spawn(command, args, {
    cwd: root,
    env: { ...process.env, ...env, FORCE_COLOR: '0' },
    stdio: ['ignore', 'pipe', 'pipe'],
    signal,
  });
  if (yields && child.pid !== undefined) setPriority(child.pid, constants.priority.PRIORITY_LOW);
  const output: string[] = [];
  createInterface(child.stdout).on('line', (line) => output.push(line));
  createInterface(child.stderr).on('line', (line) => {
    const count = countIn(line);
    if (count === undefined) output.push(line);
    else progress.detail(count);
  });
  const code = await new Promise<number | null>((resolve, reject) =>
    child.once('error', reject).once('close', resolve),
  ).finally(progress.drop);
  // Under CI, some tools colour their output even in a pipe.
  const plain = stripVTControlCharacters(output.join('\n')).trim();
  if (code !== 0) throw new StepFailure(`${name} failed after ${progress.time()}`, plain);
  log(`✓ ${name}, ${progress.time()}`);
}
