/**
 * Finds the function that does not come to its end. What used up its time is judged a second time, under the engine's profiler: when one step
 * goes on and on, the innermost function that it was in all the while is the one. No other judging has a profiler, or a time limit for each
 * step, as both cost more than most steps.
 */
import ivm from 'isolated-vm';
import type { JudgeRequest } from './child-protocol.ts';
import { guestFile } from './guest-module.ts';
import { compileGuest, type Entry, enter, type LoadedScript } from './isolate.ts';
import type { Endless } from './outcome.ts';
import { goOn, type RealmCommand, type RealmReply, waiting } from './realm-protocol.ts';

/** Milliseconds by the clock after which a step is ended. */
const stepMs = 1_500;
/** Milliseconds of processor time that it has used by then, where it is an endless one: any other needs a few. */
const busyMs = 500;
/** Samples of the profiler's, one a millisecond or so, that are looked at. */
const samples = 300;

/** Undefined where every step came to its end, and where nobody can be told from the others. */
export async function findEndless(script: LoadedScript, request: JudgeRequest): Promise<Endless | undefined> {
  const isolate = new ivm.Isolate({ memoryLimit: request.limits.memoryMib });
  const { context, entry } = await enter(isolate, script);
  const guest = await compileGuest(isolate, context, request.guest);
  if (guest.kind === 'uncompilable') return undefined;
  isolate.startCpuProfiler('job');
  const schedule = endlessSchedule(entry, guest.module, request);
  if (schedule === undefined) return undefined;
  const profiles = await isolate.stopCpuProfiler('job');
  // One for each step: the longest is the one that was ended.
  profiles.sort((one, other) => other.profile.samples.length - one.profile.samples.length);
  const innermost = profiles[0] && innermostOf(profiles[0].profile);
  return innermost && { ...innermost, schedule };
}

/** Judges as ever, a schedule at a time. The number of the one that did not come to its end, from 1; undefined where all did. */
function endlessSchedule(entry: Entry, module: ivm.Reference, { seed, limits, job }: JudgeRequest): number | undefined {
  let schedule = 1;
  let stepAt = 0;
  const step = (command: string, guest?: ivm.Reference): string => {
    stepAt = cpuMsUsed();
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
    return cpuMsUsed() - stepAt >= busyMs ? schedule : undefined;
  }
}

/** The innermost function of the guest's that the last samples were all taken in. */
function innermostOf({ nodes, samples: taken }: ivm.CpuProfile): Omit<Endless, 'schedule'> | undefined {
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const parents = new Map(nodes.flatMap(({ id, children = [] }) => children.map((child) => [child, id] as const)));
  const pathTo = (id: number): number[] => {
    const path = [id];
    for (let parent = parents.get(id); parent !== undefined; parent = parents.get(parent)) path.unshift(parent);
    return path;
  };
  const isOurs = (id: number) => byId.get(id)?.callFrame.url === guestFile;
  // The engine's own work, such as collecting garbage, is in nobody's stack.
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

/** Milliseconds of processor time, over all threads of this process. */
const cpuMsUsed = (): number => {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
};
