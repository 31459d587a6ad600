/** Two ways to see which of the learner's functions stays on the stack: one for JavaScript, one for hosted programs. */
import type ivm from 'isolated-vm';
import { guestFile } from '../guest-module.ts';
import type { Endless } from '../outcome.ts';

type Suspect = Omit<Endless, 'schedule'>;

export interface Watcher {
  /** Milliseconds of CPU time so far. */
  cpuMs(): number;
  /** Call it once, after a step was stopped. */
  suspect(): Promise<Suspect | undefined>;
}

/** How many profiler samples to inspect. There is about one per millisecond. */
const samples = 300;
/** Wall-clock milliseconds for a hosted program's last sample, which needs almost none. */
const lastSampleMsMax = 2_000;

const inMs = ({ user, system }: NodeJS.CpuUsage): number => (user + system) / 1_000;

export function watchModule(isolate: ivm.Isolate): Watcher {
  isolate.startCpuProfiler('job');
  return {
    cpuMs: () => inMs(process.cpuUsage()),
    async suspect() {
      const profiles = await isolate.stopCpuProfiler('job');
      // There is one profile per step, and the longest belongs to the step that was stopped.
      profiles.sort((one, other) => other.profile.samples.length - one.profile.samples.length);
      return profiles[0] && innermostOf(profiles[0].profile);
    },
  };
}

/** The profiler would see only the interpreter, so the transport samples the program's own stack. */
export function watchHosted(transport: ivm.Reference): Watcher {
  const start = transport.getSync('sampleStack', { reference: true }) as ivm.Reference<() => unknown>;
  const last = start.applySync(undefined, [], { result: { reference: true } }) as ivm.Reference<() => string>;
  return {
    // Other threads are busy optimising the interpreter, even while a harmless step is starved.
    cpuMs: () => inMs(process.threadCpuUsage()),
    async suspect() {
      try {
        const text = await last.apply(undefined, [], { timeout: lastSampleMsMax });
        const { name, line } = JSON.parse(text) as Record<string, unknown>;
        const isLine = typeof line === 'number' && Number.isSafeInteger(line) && line > 0;
        return typeof name === 'string' && isLine ? { name, line, column: 1 } : undefined;
      } catch {
        return undefined;
      }
    },
  };
}

/** The innermost guest function that is on the stack in all of the last samples. */
function innermostOf({ nodes, samples: taken }: ivm.CpuProfile): Suspect | undefined {
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const parents = new Map(nodes.flatMap(({ id, children = [] }) => children.map((child) => [child, id] as const)));
  const pathTo = (id: number): number[] => {
    const path = [id];
    for (let parent = parents.get(id); parent !== undefined; parent = parents.get(parent)) path.unshift(parent);
    return path;
  };
  const isOurs = (id: number) => byId.get(id)?.callFrame.url === guestFile;
  // The engine's own work, such as garbage collection, has no guest frame.
  const lastPaths = taken.slice(-samples).map(pathTo);
  const paths = lastPaths.filter((path) => path.some(isOurs));
  const common = paths.reduce((one, other) => one.filter((id, index) => other[index] === id), paths[0] ?? []);
  const innermost = byId.get(common.findLast(isOurs) ?? -1)?.callFrame;
  if (!innermost) return undefined;
  // isolated-vm's types misspell it.
  const {
    functionName: name,
    lineNumber: line,
    columnNumber: column,
  } = innermost as typeof innermost & { lineNumber: number };
  return { name, line, column };
}
