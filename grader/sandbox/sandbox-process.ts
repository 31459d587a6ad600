/**
 * The parent's handle of one sandbox process: sends it one piece of work at a time, watches from outside what that costs, and kills.
 * Every way in which the process can misbehave comes out as an outcome.
 */
import { createInterface } from 'node:readline';
import type { ChildReply, ChildRequest } from './child-protocol.ts';
import { diedOfMemory } from './died-of-memory.ts';
import { keepLastWords } from './last-words.ts';
import type { Limits } from './limits.ts';
import { readUsage } from './process-usage.ts';
import { startChild } from './start-child.ts';
import { within, type Excess } from './watch-process.ts';

export type Exchange =
  /** `swollen`: it holds much more memory than before. If a submission left that, the next one's limit would count from too high a mark. */
  | { kind: 'replied'; reply: Exclude<ChildReply, { kind: 'progress' }>; swollen?: true }
  | Excess
  /** The process ended for an unknown reason; `note` is for the log. */
  | { kind: 'died'; note: string };

/** Told how many schedules have been explored, and of how many. */
export type OnProgress = (schedules: number, of: number) => void;

export interface SandboxProcess {
  /** Sends one request and waits for its end. Only after `replied` may it be used again. */
  exchange(request: ChildRequest, limits: Limits, onProgress?: OnProgress): Promise<Exchange>;
  pid: number;
  /** Ends it at once. Resolves when it is gone. */
  kill(): Promise<void>;
}

/** More MiB than a new warm isolate takes, nursery included. */
const swellingMibMax = 96;

/** Starts a process. Rejects where none can be started. */
export async function openSandboxProcess(): Promise<SandboxProcess> {
  const confined = await startChild();
  const { child } = confined;
  const gone = confined.ended.then(({ code, signal }) => signal ?? `exit ${code}`);
  const pid = await confined.pid;
  const complaints = keepLastWords(child.stderr);
  const replies = createInterface({ input: child.stdout, crlfDelay: Infinity });
  // A process that is gone cannot be written to; its close tells more than the broken pipe.
  child.stdin.on('error', () => undefined);

  const exchange: SandboxProcess['exchange'] = async (request, limits, onProgress) => {
    const end = Promise.withResolvers<Exchange>();
    let getsOn = (): void => undefined;
    const onLine = (line: string) => {
      const reply = parseReply(line);
      if (!reply)
        end.resolve({ kind: 'died', note: `The sandbox process wrote an invalid reply: ${line.slice(0, 200)}` });
      else if (reply.kind === 'progress') {
        getsOn();
        onProgress?.(reply.schedules, reply.of);
      } else end.resolve({ kind: 'replied', reply });
    };
    replies.on('line', onLine);
    void gone.then((how) => end.resolve(deathOf(how, complaints(), limits)));
    const before = await readUsage(pid);
    const exchanged = await within(pid, limits, (gotOn) => {
      getsOn = gotOn;
      child.stdin.write(`${JSON.stringify(request)}\n`);
      return end.promise;
    });
    replies.off('line', onLine);
    if (exchanged.kind !== 'replied') {
      confined.kill();
      return exchanged;
    }
    const after = await readUsage(pid);
    return before && after && after.residentMib - before.residentMib > swellingMibMax
      ? { ...exchanged, swollen: true }
      : exchanged;
  };

  const kill = async () => {
    confined.kill();
    await gone;
  };
  return { exchange, pid, kill };
}

function deathOf(how: string, complaints: string, limits: Limits): Exchange {
  if (diedOfMemory(how, complaints)) return { kind: 'exhausted', resource: 'memory', limit: limits.memoryMib };
  return { kind: 'died', note: `${how}: ${complaints}` };
}

function parseReply(line: string): ChildReply | undefined {
  try {
    return JSON.parse(line) as ChildReply;
  } catch {
    return undefined;
  }
}
