/** The command's hold on one node: it starts the process, records what it reports, and watches its limits. */
import { join } from 'node:path';
import { counted } from '#contract/text/counted.ts';
import type { SourcePositions } from '#grader/sandbox/engine.ts';
import type { ProcessFailure } from '../outcome.ts';
import { spawnSolution } from '../solution/process.ts';
import type { Fault, NodeHistory } from './history.ts';
import { callsMax, reportSchema, type Setup } from './node/messages.ts';
import { clockMs } from './node/turns.ts';

export interface NodeProcess extends NodeHistory {
  state: 'loading' | 'ready' | 'running' | 'paused' | 'killed';
  leads: boolean;
  /** Why the node cannot go on, once that is so. */
  failure?: ProcessFailure;
  start(): void;
  inflict(fault: Fault['kind']): void;
  /** Kills the process, and resolves once it is gone. */
  remove(): Promise<void>;
}

const signals = { killed: 'SIGKILL', paused: 'SIGSTOP', resumed: 'SIGCONT' } as const;
const flooded = `made more than ${counted(callsMax, 'call')} in 10 s. Wait between your tries.`;

export function spawnNode(setup: Setup, positions: SourcePositions, print: (line: string) => void): NodeProcess {
  const { id } = setup;
  const main = join(import.meta.dirname, 'node/main.ts');
  const { child, watch, getsOn, release } = spawnSolution(main, { id, positions, print, onFailure: end });

  const node: NodeProcess = {
    id,
    state: 'loading',
    leads: false,
    acts: [],
    faults: [],
    start() {
      node.state = 'running';
      child.send('start', () => {});
      watch();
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

  function end(failure: ProcessFailure): void {
    if (node.state !== 'killed') node.failure ??= failure;
    child.kill('SIGKILL');
  }

  child.on('message', (message) => {
    const { data: report } = reportSchema.safeParse(message);
    if (!report) return;
    switch (report.kind) {
      case 'ready':
        return void (node.state = 'ready');
      case 'flooded':
        return end({ kind: 'exhausted', node: id, resource: 'calls', message: `${id} ${flooded}` });
      default:
        node.acts.push(report);
        if (report.kind === 'beat') getsOn();
        else node.leads = report.kind === 'lead';
    }
  });
  child.send(setup, () => {});
  return node;
}
