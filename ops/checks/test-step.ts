import { spawn } from 'node:child_process';
import { constants, setPriority } from 'node:os';
import { createInterface } from 'node:readline';
import { isProgress, tellProgress } from '../build/progress.ts';
import { root } from '../build/root.ts';

/** A failed check: one line, and its tool's output. */
export class StepFailure extends Error {
  override name = 'StepFailure';
  readonly output: string;

  constructor(line: string, output: string) {
    super(line);
    this.output = output;
  }
}

export interface Step {
  name: string;
  command: string;
  args: string[];
  env?: Record<string, string>;
  /** The step reports its own progress (ops/build/progress.ts). */
  tellsProgress?: boolean;
  /** The step runs at the lowest priority, and so mostly when a core would be idle. */
  yields?: boolean;
  /** Ends it early. */
  signal?: AbortSignal;
}

/**
 * Runs a tool from the repository's root, and shows its progress and duration. If it fails, throws a StepFailure with
 * the rest of its output.
 */
export async function runStep(step: Step, log: (line: string) => void): Promise<void> {
  const { name, command, args, env, tellsProgress = false, yields = false, signal } = step;
  const began = performance.now();
  const seconds = () => ((performance.now() - began) / 1000).toFixed(1);
  const child = spawn(command, args, {
    cwd: root,
    env: { ...process.env, ...env, FORCE_COLOR: '0' },
    stdio: ['ignore', 'pipe', 'pipe'],
    signal,
  });
  if (yields && child.pid !== undefined) setPriority(child.pid, constants.priority.PRIORITY_LOW);
  // The other steps' progress is enough while this one waits for its turn.
  const stopTelling = tellsProgress || yields ? () => undefined : tellProgress(() => `${name}, ${seconds()} s`, log);
  const output: string[] = [];
  createInterface(child.stdout).on('line', (line) => output.push(line));
  createInterface(child.stderr).on('line', (line) => (isProgress(line) ? log(line) : output.push(line)));
  const code = await new Promise<number | null>((resolve, reject) =>
    child.once('error', reject).once('close', resolve),
  ).finally(stopTelling);
  if (code !== 0) throw new StepFailure(`${name} failed after ${seconds()} s`, output.join('\n').trim());
  log(`✓ ${name}, ${seconds()} s`);
}
