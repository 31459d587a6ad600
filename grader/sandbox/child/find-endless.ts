/**
 * Finds the function that never returns. A job that ran out of time is judged again under the engine's profiler. If one
 * step keeps running, the culprit is the innermost function that stayed on the stack throughout. Other jobs have
 * neither a profiler nor a time limit per step, because each costs more than most steps.
 */
import ivm from 'isolated-vm';
import type { JudgeRequest } from '../processes/child-protocol.ts';
import { guestFile } from '../guest-module.ts';
import { type Entry, enterWith, type LoadedScript } from './isolate.ts';
import type { Endless } from '../outcome.ts';
import { goOn, type RealmCommand, type RealmReply, waiting } from '../realm-protocol.ts';

/** Wall-clock milliseconds after which a step is stopped. */
const firstStepMs = 1_500;
/** The same for a starved process. */
const stepMsMax = 45_000;
/** An endless step has used at least this many milliseconds of CPU time by then. Other steps need only a few. */
const busyMs = 500;
/** How many profiler samples to inspect. There is about one per millisecond. */
const samples = 300;

/** Undefined if every step finished, or if no single function stands out. */
export async function findEndless(
  script: LoadedScript,
  request: JudgeRequest,
  stepMs = firstStepMs,
): Promise<Endless | undefined> {
  const isolate = new ivm.Isolate({ memoryLimit: request.limits.memoryMib });
  const { entry, guest } = await enterWith(isolate, script, request);
  if (guest.kind === 'uncompilable') return undefined;
  isolate.startCpuProfiler('job');
  const stopped = stoppedStep(entry, guest.module, request, stepMs);
  if (stopped === undefined) return undefined;
  const { schedule, cpuMs, wallMs } = stopped;
  const profiles = await isolate.stopCpuProfiler('job');
  if (cpuMs < busyMs) {
    if (wallMs < stepMs || stepMs !== firstStepMs) return undefined;
    // The machine is busy and gave the step too little CPU time to tell. It gets one longer try.
    isolate.dispose();
    return findEndless(script, request, Math.min(Math.ceil((2 * busyMs * stepMs) / cpuMs), stepMsMax));
  }
  // There is one profile per step, and the longest belongs to the step that was stopped.
  profiles.sort((one, other) => other.profile.samples.length - one.profile.samples.length);
  const innermost = profiles[0] && innermostOf(profiles[0].profile);
  return innermost && { ...innermost, schedule };
}

/** A step that did not finish: its schedule's number, from 1, and how long it ran. */
interface Stopped {
  schedule: number;
  cpuMs: number;
  wallMs: number;
}

/** Judges one schedule at a time. Undefined if all finished. */
function stoppedStep(
  entry: Entry,
  module: ivm.Reference,
  { seed, limits, job }: JudgeRequest,
  stepMs: number,
): Stopped | undefined {
  let schedule = 1;
  let began = { cpuMs: 0, wallMs: 0 };
  const step = (command: string, guest?: ivm.Reference): string => {
    began = { cpuMs: cpuMsUsed(), wallMs: performance.now() };
    return entry.applySync(undefined, [command, guest?.derefInto()], { timeout: stepMs }) as unknown as string;
  };
  const ask = (command: RealmCommand, guest?: ivm.Reference): RealmReply => {
    let text = step(JSON.stringify(command), guest);
    while (text === waiting) text = step(goOn);
    return JSON.parse(text) as RealmReply;
  };
  try {
    if (ask({ kind: 'open', seed, consoleUnits: 0, memoryMib: limits.memoryMib }, module).kind !== 'opened')
      return undefined;
    if (job.kind === 'run') {
      ask({ kind: 'run', seed });
      return undefined;
    }
    for (;;) {
      const reply = ask({ ...job, kind: 'explore', seed, count: 1 });
      if (reply.kind !== 'advanced' || reply.finished) return undefined;
      schedule = reply.schedules + 1;
    }
  } catch {
    return { schedule, cpuMs: cpuMsUsed() - began.cpuMs, wallMs: performance.now() - began.wallMs };
  }
}

/** The innermost guest function that is on the stack in all of the last samples. */
function innermostOf({ nodes, samples: taken }: ivm.CpuProfile): Omit<Endless, 'schedule'> | undefined {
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

/** Milliseconds of CPU time, over all threads of this process. */
const cpuMsUsed = (): number => {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
};
