/**
 * Finds the function that never returns. A job that ran out of time is judged again while its stack is sampled. If one
 * step keeps running, the culprit is the innermost function that stayed on the stack throughout. Other jobs have
 * neither a profiler nor a time limit per step, because each costs more than most steps.
 */
import ivm from 'isolated-vm';
import type { Crash } from '#contract/judge/judge-session.ts';
import type { ChildReply, EndlessRequest } from '../child-protocol.ts';
import type { Endless } from '../outcome.ts';
import { goOn, type RealmCommand, type RealmReply, waiting } from '../realm-protocol.ts';
import { openSuiteIsolate } from './suite-isolate.ts';
import { type Entry, enterWith, type LoadedScript } from './isolate.ts';
import { type Watcher, watcherOf } from './suspects.ts';

/** Wall-clock milliseconds after which a step is stopped. */
const firstStepMs = 1_500;
/** The same for a starved process. */
const stepMsMax = 45_000;
/** An endless step has used at least this many milliseconds of CPU time by then. Other steps need only a few. */
const busyMs = 500;
/** A loop that retries something missing has done so far more often than this by then. */
const retriesMin = 500;

/** Undefined if every step finished, or if no single function stands out. */
export async function findEndless(
  script: LoadedScript,
  request: EndlessRequest,
  report: (progress: ChildReply) => void,
  stepMs = firstStepMs,
): Promise<Endless | Crash | undefined> {
  const isolate = new ivm.Isolate({ memoryLimit: request.limits.memoryMib + (request.room?.heapMib ?? 0) });
  // The pool replaces this process afterwards, so nothing here needs disposing.
  const { entry, compiled } = await enterWith(isolate, script, request, script.suite && openSuiteIsolate(script.suite));
  if (compiled.kind === 'uncompilable') return undefined;
  const isOpen = request.finished > 0;
  if (isOpen) playFinished(entry, compiled.module, request, report);
  const watcher = watcherOf(request.program, isolate, compiled.module);
  const stopped = stoppedStep(entry, isOpen ? undefined : compiled.module, request, stepMs, watcher);
  if (stopped === undefined) return undefined;
  const { schedule, cpuMs, wallMs } = stopped;
  const suspect = await watcher.suspect();
  if (cpuMs < busyMs) {
    if (wallMs < stepMs || stepMs !== firstStepMs) return undefined;
    // The machine is busy and gave the step too little CPU time to tell. It gets one longer try.
    isolate.dispose();
    return findEndless(script, request, report, Math.min(Math.ceil((2 * busyMs * stepMs) / cpuMs), stepMsMax));
  }
  return retriedInVain(entry, stepMs) ?? (suspect && { ...suspect, schedule });
}

/** A loop that catches every error never gets to wait, if what it waits with is missing. */
function retriedInVain(entry: Entry, timeout: number): Crash | undefined {
  try {
    const command: RealmCommand = { kind: 'missed' };
    const reply = JSON.parse(
      entry.applySync(undefined, [JSON.stringify(command)], { timeout }) as unknown as string,
    ) as RealmReply;
    const retried = reply.kind === 'missed' ? reply.missed.find(({ times }) => times >= retriesMin) : undefined;
    if (!retried) return undefined;
    const error = `${retried.error}\nYour code caught this error, or tested for what is missing, in a loop that never ended.`;
    return { kind: 'crashed', error, missed: [retried] };
  } catch {
    return undefined;
  }
}

type Step = (command: string, argument?: ivm.Reference) => string;

function askBySteps(step: Step, command: RealmCommand, argument?: ivm.Reference): RealmReply {
  let text = step(JSON.stringify(command), argument);
  while (text === waiting) text = step(goOn);
  return JSON.parse(text) as RealmReply;
}

const openCommand = ({ seed, limits, room }: EndlessRequest): RealmCommand => ({
  kind: 'open',
  seed,
  consoleUnits: 0,
  memoryMib: limits.memoryMib,
  hasRoom: room !== undefined,
  stepwise: true,
});

/** Plays the schedules that are known to finish, unwatched, because the profiler would fill the memory. Each earns its time again. */
function playFinished(
  entry: Entry,
  module: ivm.Reference,
  request: EndlessRequest,
  report: (progress: ChildReply) => void,
): void {
  const { seed, job, finished } = request;
  if (job.kind === 'run') return;
  const step: Step = (command, argument) =>
    entry.applySync(undefined, [command, argument?.derefInto()]) as unknown as string;
  askBySteps(step, openCommand(request), module);
  for (let schedules = 0; schedules < finished;) {
    const reply = askBySteps(step, { ...job, kind: 'explore', seed, count: 1 });
    if (reply.kind !== 'advanced' || reply.finished) return;
    schedules = reply.schedules;
    report({ kind: 'progress', schedules, of: finished });
  }
}

/** A step that did not finish: its schedule's number, from 1, and how long it ran. */
interface Stopped {
  schedule: number;
  cpuMs: number;
  wallMs: number;
}

/** Judges one schedule at a time. Undefined if all finished. `module` is absent if the realm has opened it already. */
function stoppedStep(
  entry: Entry,
  module: ivm.Reference | undefined,
  request: EndlessRequest,
  stepMs: number,
  watcher: Watcher,
): Stopped | undefined {
  const { seed, job, finished } = request;
  let schedule = finished + 1;
  let began = { cpuMs: 0, wallMs: 0 };
  const step: Step = (command, argument) => {
    began = { cpuMs: watcher.cpuMs(), wallMs: performance.now() };
    return entry.applySync(undefined, [command, argument?.derefInto()], { timeout: stepMs }) as unknown as string;
  };
  try {
    if (module && askBySteps(step, openCommand(request), module).kind !== 'opened') return undefined;
    if (job.kind === 'run') {
      askBySteps(step, { kind: 'run', seed });
      return undefined;
    }
    for (;;) {
      const reply = askBySteps(step, { ...job, kind: 'explore', seed, count: 1 });
      if (reply.kind !== 'advanced' || reply.finished) return undefined;
      schedule = reply.schedules + 1;
    }
  } catch {
    return { schedule, cpuMs: watcher.cpuMs() - began.cpuMs, wallMs: performance.now() - began.wallMs };
  }
}
