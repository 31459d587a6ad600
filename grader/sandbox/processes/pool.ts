/** A pool of warm sandbox processes. Each judges one submission at a time, and is replaced after anything unusual. */
import type { JudgeScript } from '../bundle.ts';
import type { ChildRequest, JudgeRequest, ProbeFacts } from '../child-protocol.ts';
import {
  defaultLimits,
  jobsPerChild,
  scriptsPerChild,
  submissionsPerIsolate,
  warmLimits,
  type Limits,
} from '../limits.ts';
import type { Broken, Exhausted, Outcome } from '../outcome.ts';
import type { SuiteDescription } from '../realm-protocol.ts';
import { openSandboxProcess, type Exchange, type OnProgress, type SandboxProcess } from './sandbox-process.ts';

/** A job as the pool takes it. The pool chooses the request's kind, and names the script. */
type PoolRequest = Omit<JudgeRequest, 'kind' | 'hash'>;

export interface Pool {
  /** Starts any missing process except the spares, without waiting. */
  wake(): void;
  /** Starts every process except the spares, and loads the scripts into each. */
  warm(scripts: readonly JudgeScript[]): Promise<void>;
  describe(script: JudgeScript): Promise<SuiteDescription>;
  judge(script: JudgeScript, request: PoolRequest, onProgress?: OnProgress): Promise<Outcome | Broken>;
  probe(script: JudgeScript, folder: string): Promise<ProbeFacts>;
  /** Kills every process. Jobs in progress end as `broken`. */
  close(): Promise<void>;
}

/** One place in the pool, and the process in it, if any. */
interface Slot {
  process: Promise<SandboxProcess> | undefined;
  loaded: Map<string, SuiteDescription>;
  judged: number;
}

/** What the pool and its processes know a script by. */
const keyOf = ({ digest, hash }: JudgeScript): string => digest ?? hash;

const emptySlot = (): Slot => ({ process: undefined, loaded: new Map(), judged: 0 });

/**
 * Creates a pool of `children` processes, none started yet, plus `spares` that start only when all others are busy.
 * `submissionsMax` is how many submissions one warm isolate judges; 0 disables warm isolates.
 */
export function createPool(
  children: number,
  open: () => Promise<SandboxProcess> = openSandboxProcess,
  spares = 0,
  submissionsMax = submissionsPerIsolate,
): Pool {
  /** The next user of the process handles a rejection. Until then it must not count as unhandled. */
  const start = (): Promise<SandboxProcess> => {
    const process = open();
    process.catch(() => undefined);
    return process;
  };
  const slots: Slot[] = Array.from({ length: children + spares }, emptySlot);
  /** Taken from the end. */
  const idle = [...slots];
  const kept = slots.slice(spares);
  const waiting: ((slot: Slot) => void)[] = [];
  /** Descriptions by script hash, so that only one process is ever asked. */
  const descriptions = new Map<string, SuiteDescription>();
  let closed = false;

  const take = (): Slot | Promise<Slot> => idle.pop() ?? new Promise((resolve) => waiting.push(resolve));
  const give = (slot: Slot) => {
    const next = waiting.shift();
    if (next) next(slot);
    else idle.push(slot);
  };
  const inSlot = async <T>(action: (slot: Slot) => Promise<T>): Promise<T> => {
    const slot = await take();
    try {
      return await action(slot);
    } finally {
      give(slot);
    }
  };

  /** Starts the new process at once, so that it is ready for the slot's next job. */
  const replace = async (slot: Slot): Promise<void> => {
    const old = slot.process;
    Object.assign(slot, emptySlot(), { process: closed ? undefined : start() });
    await old?.then((process) => process.kill()).catch(() => undefined);
  };

  /** Returns the slot's process with the script loaded. Throws if it cannot start or load. */
  const ready = async (
    slot: Slot,
    script: JudgeScript,
  ): Promise<{ process: SandboxProcess; description: SuiteDescription }> => {
    if (slot.loaded.size >= scriptsPerChild && !slot.loaded.has(keyOf(script))) await replace(slot);
    if (closed) throw new Error('The judge is closed');
    slot.process ??= start();
    const process = await slot.process;
    const known = slot.loaded.get(keyOf(script));
    if (known) return { process, description: known };
    const loaded = await process.exchange({ kind: 'load', ...script, hash: keyOf(script) }, defaultLimits);
    if (loaded.kind !== 'replied' || loaded.reply.kind !== 'loaded')
      throw new Error(`The suite did not load: ${JSON.stringify(loaded)}`);
    slot.loaded.set(keyOf(script), loaded.reply.description);
    descriptions.set(keyOf(script), loaded.reply.description);
    return { process, description: loaded.reply.description };
  };

  const preload = async (slot: Slot, scripts: readonly JudgeScript[]): Promise<void> => {
    try {
      for (const script of scripts) await ready(slot, script);
    } catch (error) {
      await replace(slot);
      throw error;
    }
  };

  const send = async (
    slot: Slot,
    script: JudgeScript,
    request: ChildRequest,
    limits: Limits,
    onProgress?: OnProgress,
  ): Promise<Exchange> => {
    try {
      const { process } = await ready(slot, script);
      const exchanged = await process.exchange(request, limits, onProgress);
      if (exchanged.kind !== 'replied' || exchanged.reply.kind !== 'declined') slot.judged += 1;
      if (!isClean(exchanged) || slot.judged >= jobsPerChild) await replace(slot);
      return exchanged;
    } catch (error) {
      slot.process?.catch(() => undefined);
      await replace(slot);
      return { kind: 'died', note: error instanceof Error ? String(error.stack) : String(error) };
    }
  };

  /**
   * A shortcut to a pass or a failure. Undefined after anything else, even a dead process: a fresh isolate then
   * decides.
   */
  const judgeWarm = async (
    slot: Slot,
    script: JudgeScript,
    request: PoolRequest,
    onProgress: OnProgress,
  ): Promise<Outcome | undefined> => {
    if (submissionsMax === 0 || request.job.kind !== 'grade' || !descriptions.get(keyOf(script))?.reusable)
      return undefined;
    if (request.program.kind !== 'module') return undefined;
    const limits = warmLimits(request.limits);
    const warmRequest = { ...request, kind: 'judge-warm', hash: keyOf(script), limits, submissionsMax } as const;
    const tried = await send(slot, script, warmRequest, limits, onProgress);
    return tried.kind === 'replied' && !tried.swollen && tried.reply.kind === 'judged-warm'
      ? tried.reply.outcome
      : undefined;
  };

  const findEndless = async (
    slot: Slot,
    script: JudgeScript,
    request: PoolRequest,
    exhausted: Exhausted,
    finished: number,
  ): Promise<Outcome> => {
    const asked = { kind: 'find-endless', hash: keyOf(script), ...request, finished } as const;
    const found = await send(slot, script, asked, request.limits);
    const endless = found.kind === 'replied' && found.reply.kind === 'found' ? found.reply.endless : undefined;
    return endless && 'error' in endless ? endless : { ...exhausted, endless };
  };

  /** A suite's own isolate stops most excess. One huge allocation, or a built-in that never returns, ends up here. */
  const findCulprit = async (
    slot: Slot,
    script: JudgeScript,
    request: PoolRequest,
    { finished = 0, ...exhausted }: Exhausted & { finished?: number },
  ): Promise<Outcome> => {
    if (exhausted.records) return exhausted;
    const isTime = exhausted.resource === 'time';
    // Nothing stands out if the job as a whole ran out of time, rather than a single execution.
    if (isTime && exhausted.limit > request.limits.cpuMs) return exhausted;
    const outcome: Outcome = isTime ? await findEndless(slot, script, request, exhausted, finished) : exhausted;
    if (!script.suite || outcome.kind !== 'exhausted' || outcome.endless) return outcome;
    const told = await send(
      slot,
      script,
      { kind: 'judge', hash: keyOf(script), ...request, tellsTurns: true },
      request.limits,
    );
    if (told.kind !== 'suite-exhausted') return outcome;
    return { kind: 'kata-error', error: `The suite used too much ${told.resource} in one call.` };
  };

  const judgeFresh = async (
    slot: Slot,
    script: JudgeScript,
    request: PoolRequest,
    onProgress: OnProgress,
  ): Promise<Outcome | Broken> => {
    const fresh = { kind: 'judge', hash: keyOf(script), ...request } as const;
    const notes: string[] = [];
    // A job that ends for an unknown reason gets one more try, in a fresh process.
    while (notes.length < 2) {
      const exchanged = await send(slot, script, fresh, request.limits, onProgress);
      if (exchanged.kind === 'needs-room')
        return judgeFresh(slot, script, { ...request, room: exchanged.room }, onProgress);
      if (exchanged.kind === 'exhausted') return findCulprit(slot, script, request, exchanged);
      if (exchanged.kind === 'replied' && exchanged.reply.kind === 'judged') return exchanged.reply.outcome;
      notes.push(
        'note' in exchanged
          ? `${exchanged.kind}: ${exchanged.note}`
          : JSON.stringify('reply' in exchanged ? exchanged.reply : exchanged),
      );
    }
    return { kind: 'broken', notes };
  };

  return {
    wake() {
      if (!closed) for (const slot of kept) slot.process ??= start();
    },
    async warm(scripts) {
      // Each slot is taken and released on its own, so that no job waits for all of them.
      await Promise.all(kept.map(() => inSlot((slot) => preload(slot, scripts))));
    },
    async describe(script) {
      const known = descriptions.get(keyOf(script));
      if (known) return known;
      return inSlot(async (slot) => {
        try {
          return (await ready(slot, script)).description;
        } catch {
          await replace(slot);
          return (await ready(slot, script)).description;
        }
      });
    },
    judge: (script, request, report) =>
      inSlot(async (slot) => {
        const onProgress = risingOnly(report);
        return (await judgeWarm(slot, script, request, onProgress)) ?? judgeFresh(slot, script, request, onProgress);
      }),
    probe: (script, folder) =>
      inSlot(async (slot) => {
        const exchanged = await send(slot, script, { kind: 'probe', hash: keyOf(script), folder }, defaultLimits);
        if (exchanged.kind !== 'replied' || exchanged.reply.kind !== 'probed')
          throw new Error(`The sandbox cannot be probed: ${JSON.stringify(exchanged)}`);
        return exchanged.reply.facts;
      }),
    async close() {
      closed = true;
      await Promise.all(slots.map(replace));
    },
  };
}

/** A second try starts from the first schedule, and the learner's progress bar should not. */
function risingOnly(report?: OnProgress): OnProgress {
  let furthest = { schedules: 0, of: 0 };
  return (schedules, of) => {
    if (schedules >= furthest.schedules) furthest = { schedules, of };
    report?.(furthest.schedules, furthest.of);
  };
}

/** Whether a process has seen nothing that could outlast the submission. */
const isClean = (exchanged: Exchange): boolean =>
  exchanged.kind === 'replied' &&
  !exchanged.swollen &&
  (['probed', 'judged-warm', 'declined'].includes(exchanged.reply.kind) ||
    (exchanged.reply.kind === 'judged' && exchanged.reply.outcome.kind !== 'exhausted'));
