/** The command's hold on a process that runs a solution: it passes on the output, and watches the limits. */
import type { ChildProcess } from 'node:child_process';
import type { SourcePositions } from '#grader/sandbox/engine.ts';
import { defaultLimits } from '#grader/sandbox/limits.ts';
import { programFile } from '#grader/sandbox/module-wrapper.ts';
import { diedOfMemory } from '#grader/sandbox/processes/died-of-memory.ts';
import { within } from '#grader/sandbox/processes/watch-process.ts';
import { shown } from '#ops/commands/grade/paint.ts';
import type { ProcessFailure } from '../outcome.ts';
import { tether } from '../servers/tether.ts';
import { linesMax, solutionReportSchema } from './reports.ts';

export interface SolutionProcess {
  child: ChildProcess;
  /** The limits apply from this call on. */
  watch(): void;
  /** Says that the process has waited for something, and so does not spin. */
  getsOn(): void;
  /** Kills the process, and resolves once it is gone. */
  release(): Promise<void>;
}

interface Options {
  id: string;
  positions: SourcePositions;
  print: (line: string) => void;
  /** May be called several times, and also when the caller has killed the process. */
  onFailure: (failure: ProcessFailure) => void;
}

const { cpuMs, memoryMib } = defaultLimits;

const excesses = {
  time: `used more than ${cpuMs / 1_000} s of CPU time without waiting for anything. Look for an endless loop.`,
  memory: `used more than ${memoryMib} MiB of memory.`,
};

export function spawnSolution(main: string, { id, positions, print, onFailure }: Options): SolutionProcess {
  const { child, ended, lastWords, release } = tether([process.execPath, main], { ipc: true });
  let getsOn = (): void => {};
  let lines = 0;

  const exceed = (resource: keyof typeof excesses): void =>
    onFailure({ kind: 'exhausted', node: id, resource, message: `${id} ${excesses[resource]}` });

  function lineOf(stack: string): number | undefined {
    const [, line, column] = new RegExp(String.raw`\b${programFile}:(\d+):(\d+)`).exec(stack) ?? [];
    return line === undefined ? undefined : positions.original(Number(line), Number(column))?.line;
  }

  child.on('message', (message) => {
    const { data: report } = solutionReportSchema.safeParse(message);
    if (report?.kind === 'printed')
      print(++lines > linesMax ? `${id} prints more, which is not shown.` : `${id}: ${shown(report.line)}`);
    else if (report) onFailure({ kind: 'crashed', node: id, error: report.error, line: lineOf(report.stack) });
  });
  // Its last words may arrive after its exit.
  const silent = new Promise((resolve) => child.stderr!.on('close', resolve));
  void Promise.all([ended, silent]).then(([how]) => {
    if (diedOfMemory(how, lastWords())) return exceed('memory');
    onFailure({
      kind: 'internal-error',
      message: `The process of ${id} ended (${how}). ${lastWords().slice(-600)}`.trim(),
    });
  });

  return {
    child,
    release,
    getsOn: () => getsOn(),
    watch() {
      // Only CPU time counts, so a busy machine cannot make a process seem to spin.
      const allowance = { cpuMs, memoryMib, cpuFactor: Infinity, idleMs: Infinity, pauseMs: 100 };
      void within(child.pid!, allowance, (progress) => ((getsOn = progress), ended)).then((end) => {
        if (typeof end === 'object' && end.kind === 'exhausted') exceed(end.resource === 'time' ? 'time' : 'memory');
      });
    },
  };
}
