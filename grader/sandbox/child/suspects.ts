/** Sees which of the learner's functions stays on the stack, in a way that suits the kind of program. */
import type ivm from 'isolated-vm';
import type { AdmittedProgram } from '../admitted-program.ts';
import { programFile } from '../module-wrapper.ts';
import type { Endless } from '../outcome.ts';

type Suspect = Omit<Endless, 'schedule'>;

export interface Watcher {
  /** Milliseconds of CPU time so far. */
  cpuMs(): number;
  /** Call it once, after a step was stopped. */
  suspect(): Promise<Suspect | undefined>;
}

/** On a busy machine, about one profiler sample in 2,000 lacks its innermost frame. The search forgives this many. */
const straysMax = 3;
/** Wall-clock milliseconds for a hosted program's last sample, which needs almost none. */
const lastSampleMsMax = 2_000;

const inMs = ({ user, system }: NodeJS.CpuUsage): number => (user + system) / 1_000;

/** isolated-vm's types misspell the line. */
type CallFrame = ivm.CpuProfile['nodes'][number]['callFrame'] & { lineNumber: number };
/** Undefined unless the frame is the learner's. */
type SuspectOf = (frame: CallFrame) => Suspect | undefined;

/** `program` is the module, or the transport. */
export function watcherOf({ kind }: AdmittedProgram, isolate: ivm.Isolate, program: ivm.Reference): Watcher {
  if (kind === 'hosted') return watchHosted(program);
  return watchProfile(isolate, kind === 'module' ? inModule : inCompiled(program));
}

const inModule: SuspectOf = ({ url, functionName: name, lineNumber: line, columnNumber: column }) =>
  url === programFile ? { name, line, column } : undefined;

function inCompiled(transport: ivm.Reference): SuspectOf {
  const functionAt = transport.getSync('functionAt', { reference: true }) as ivm.Reference<(index: number) => string>;
  return ({ functionName }) => {
    const index = /^(?:\$func|wasm-function\[)(\d+)/.exec(functionName)?.[1];
    return index === undefined ? undefined : suspectIn(functionAt.applySync(undefined, [Number(index)]));
  };
}

function suspectIn(json: string): Suspect | undefined {
  const { name, line } = (JSON.parse(json) ?? {}) as Record<string, unknown>;
  const isLine = typeof line === 'number' && Number.isSafeInteger(line) && line > 0;
  return typeof name === 'string' && isLine ? { name, line, column: 1 } : undefined;
}

function watchProfile(isolate: ivm.Isolate, suspectOf: SuspectOf): Watcher {
  isolate.startCpuProfiler('job');
  return {
    cpuMs: () => inMs(process.cpuUsage()),
    async suspect() {
      const profiles = await isolate.stopCpuProfiler('job');
      // There is one profile per step, and the longest belongs to the step that was stopped.
      profiles.sort((one, other) => other.profile.samples.length - one.profile.samples.length);
      return profiles[0] && innermostOf(profiles[0].profile, suspectOf);
    },
  };
}

/** The profiler would see only the interpreter, so the transport samples the program's own stack. */
function watchHosted(transport: ivm.Reference): Watcher {
  const start = transport.getSync('sampleStack', { reference: true }) as ivm.Reference<() => unknown>;
  const last = start.applySync(undefined, [], { result: { reference: true } }) as ivm.Reference<() => string>;
  return {
    // Other threads are busy optimising the interpreter, even while a harmless step is starved.
    cpuMs: () => inMs(process.threadCpuUsage()),
    async suspect() {
      try {
        return suspectIn(await last.apply(undefined, [], { timeout: lastSampleMsMax }));
      } catch {
        return undefined;
      }
    },
  };
}

/** The program's innermost function that is on the stack throughout the second half of the step. */
export function innermostOf({ nodes, samples }: ivm.CpuProfile, suspectOf: SuspectOf): Suspect | undefined {
  const suspects = new Map(nodes.map(({ id, callFrame }) => [id, suspectOf(callFrame as CallFrame)]));
  const parents = new Map(nodes.flatMap(({ id, children = [] }) => children.map((child) => [child, id] as const)));
  const pathTo = (id: number): number[] => {
    const path = [id];
    for (let parent = parents.get(id); parent !== undefined; parent = parents.get(parent)) path.unshift(parent);
    return path;
  };
  const isOurs = (id: number) => suspects.get(id) !== undefined;
  // The first samples show the step before it has reached its loop.
  const late = samples.slice(Math.floor(samples.length / 2));
  // The engine's own work, such as garbage collection, has none of the program's frames.
  const paths = late.map((id) => pathTo(id).filter(isOurs)).filter((path) => path.length > 0);
  const needed = Math.max(paths.length - straysMax, paths.length / 2);
  const stayed = [...Map.groupBy(paths.flat(), (id) => id)].filter(([, seen]) => seen.length >= needed);
  // A path names callers first, and so does the map.
  return suspects.get(stayed.at(-1)?.[0] ?? -1);
}
