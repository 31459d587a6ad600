/** The command's hold on one node: it starts the process, records what it reports, and watches its limits. */
import { join } from 'node:path';
import { counted } from '../../contract/text/counted.ts';
import type { SourcePositions } from '../../grader/sandbox/engine.ts';
import { guestFile } from '../../grader/sandbox/guest-module.ts';
import { defaultLimits } from '../../grader/sandbox/limits.ts';
import { diedOfMemory } from '../../grader/sandbox/processes/died-of-memory.ts';
import { within } from '../../grader/sandbox/processes/watch-process.ts';
import { shown } from '../grade/paint.ts';
import type { Fault, NodeHistory } from './history.ts';
import { callsMax, linesMax, reportSchema, type Setup } from './node/messages.ts';
import { clockMs } from './node/turns.ts';
import type { Mishap } from './result.ts';
import { tether } from './tether.ts';

export interface NodeProcess extends NodeHistory {
  state: 'loading' | 'ready' | 'running' | 'paused' | 'killed';
  leads: boolean;
  /** Why the node cannot go on, once that is so. */
  mishap?: Mishap;
  start(): void;
  inflict(fault: Fault['kind']): void;
  /** Kills the process, and resolves once it is gone. */
  remove(): Promise<void>;
}

const signals = { killed: 'SIGKILL', paused: 'SIGSTOP', resumed: 'SIGCONT' } as const;
const { cpuMs, memoryMib } = defaultLimits;

const excesses = {
  time: `used more than ${cpuMs / 1_000} s of CPU time without waiting for anything. Look for an endless loop.`,
  memory: `used more than ${memoryMib} MiB of memory.`,
  calls: `made more than ${counted(callsMax, 'call')} in 10 s. Wait between your tries.`,
};

export function spawnNode(setup: Setup, positions: SourcePositions, print: (line: string) => void): NodeProcess {
  const { id } = setup;
  const main = join(import.meta.dirname, 'node/main.ts');
  const { child, ended, lastWords, release } = tether([process.execPath, main], { ipc: true });
  let getsOn = (): void => {};
  let lines = 0;

  const node: NodeProcess = {
    id,
    state: 'loading',
    leads: false,
    acts: [],
    faults: [],
    start() {
      node.state = 'running';
      child.send('start', () => {});
      // Only CPU time counts, so a busy machine cannot make a node seem to spin.
      const allowance = { cpuMs, memoryMib, patience: Infinity, idleMs: Infinity, pauseMs: 100 };
      void within(child.pid!, allowance, (progress) => ((getsOn = progress), ended)).then((end) => {
        if (typeof end === 'object' && end.kind === 'exhausted') exceed(end.resource === 'time' ? 'time' : 'memory');
      });
    },
    inflict(kind) {
      node.faults.push({ kind, at: clockMs() });
      node.state = kind === 'resumed' ? 'running' : kind;
      child.kill(signals[kind]);
    },
    remove() {
      node.state = 'killed';
      return release();
    },
  };

  function end(mishap: Mishap): void {
    if (node.state !== 'killed') node.mishap ??= mishap;
    child.kill('SIGKILL');
  }

  const exceed = (resource: keyof typeof excesses): void =>
    end({ kind: 'exhausted', node: id, resource, message: `${id} ${excesses[resource]}` });

  function lineOf(stack: string): number | undefined {
    const [, line, column] = new RegExp(String.raw`\b${guestFile}:(\d+):(\d+)`).exec(stack) ?? [];
    return line === undefined ? undefined : positions.original(Number(line), Number(column))?.line;
  }

  child.on('message', (message) => {
    const { data: report } = reportSchema.safeParse(message);
    if (!report) return;
    switch (report.kind) {
      case 'ready':
        return void (node.state = 'ready');
      case 'printed':
        return print(++lines > linesMax ? `${id} prints more, which is not shown.` : `${id}: ${shown(report.line)}`);
      case 'threw':
        return end({ kind: 'crashed', node: id, error: report.error, line: lineOf(report.stack) });
      case 'flooded':
        return exceed('calls');
      default:
        node.acts.push(report);
        if (report.kind === 'beat') getsOn();
        else node.leads = report.kind === 'lead';
    }
  });
  // Its last words may arrive after its exit.
  const silent = new Promise((resolve) => child.stderr!.on('close', resolve));
  void Promise.all([ended, silent]).then(([how]) => {
    if (diedOfMemory(how, lastWords())) return exceed('memory');
    end({ kind: 'internal-error', message: `The process of ${id} ended (${how}). ${lastWords().slice(-600)}`.trim() });
  });
  child.send(setup, () => {});
  return node;
}
