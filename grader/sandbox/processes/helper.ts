/**
 * A helper parses hostile texts in a separate process, one at a time. This file decides who is to blame if that process
 * ends without an answer. The text is to blame if it exhausts two processes, the second a fresh one, and a third then
 * starts normally. Anything else is our failure: the machine killed, stopped or starved the process, and the text
 * should be judged again.
 */
import { minuteMs } from '#contract/time-units.ts';
import type { Broken, Exhausted } from '../outcome.ts';
import { readUsage } from './process-usage.ts';

export type Attempt<Answer> =
  /** `spent`: the process must not be asked again. */
  | { kind: 'answered'; answer: Answer; spent: boolean }
  /** The text exceeded a limit, or made the process exit. */
  | Exhausted
  /** The process was killed or stalled, or our own code failed. */
  | { kind: 'lost'; note: string };

export interface HelperProcess<Text, Answer> {
  /** Resolves once the process has handled a harmless text. Rejects if it ends first. */
  ready: Promise<unknown>;
  /** Undefined until the process exists. */
  pid(): number | undefined;
  /** Only after `answered` may the process be asked again. */
  attempt(text: Text): Promise<Attempt<Answer>>;
  /** Resolves when the process has ended, for any reason. */
  gone: Promise<unknown>;
  /** Ends it at once. Resolves when it is gone. */
  kill(): Promise<void>;
}

type HelperReply<Answer> = { kind: 'answered'; answer: Answer } | Exhausted | Broken;

export interface Helper<Text, Answer, Process> {
  /** Returns the process, starting one if necessary. Rejects if two starts fail. */
  ready(): Promise<Process>;
  ask(text: Text): Promise<HelperReply<Answer>>;
  /** Ends the process. The next request starts another. */
  stop(): Promise<void>;
}

/** How long a start may use no CPU time, and how much it may use in all. */
const startMsMax = minuteMs;

/** On a busy machine a start can take minutes, so the wall clock alone does not tell that it is stuck. */
function killIfStuck({ pid, kill }: HelperProcess<never, unknown>): NodeJS.Timeout {
  let beforeMs = 0;
  const look = async (): Promise<void> => {
    const id = pid();
    const cpuMs = (id === undefined ? undefined : await readUsage(id))?.cpuMs ?? 0;
    if (cpuMs <= beforeMs || cpuMs > startMsMax) await kill();
    beforeMs = cpuMs;
  };
  return setInterval(() => void look(), startMsMax);
}

/** Makes a helper. `open` starts a process. */
export function createHelper<Text, Answer, Process extends HelperProcess<Text, Answer>>(
  open: () => Process,
): Helper<Text, Answer, Process> {
  let current: Promise<Process> | undefined;
  let queue: Promise<unknown> = Promise.resolve();

  const comeUp = async (): Promise<Process> => {
    const process = open();
    const late = killIfStuck(process);
    try {
      await process.ready;
      return process;
    } catch (error) {
      void process.kill();
      throw error;
    } finally {
      clearInterval(late);
    }
  };

  const start = (): Promise<Process> => {
    if (current) return current;
    const mine = comeUp();
    current = mine;
    const forget = () => void (current === mine && (current = undefined));
    // If the process dies while idle, the next request replaces it.
    mine.then(({ gone }) => gone).then(forget, forget);
    return mine;
  };
  const stop = async () => {
    const old = current;
    current = undefined;
    await old?.then((process) => process.kill()).catch(() => undefined);
  };

  const attempt = async (text: Text): Promise<Attempt<Answer>> => {
    try {
      const attempted = await (await start()).attempt(text);
      if (attempted.kind !== 'answered' || attempted.spent) await stop();
      return attempted;
    } catch (error) {
      await stop();
      return { kind: 'lost', note: textOf(error) };
    }
  };
  const twice = async (text: Text): Promise<HelperReply<Answer>> => {
    const first = await attempt(text);
    if (first.kind === 'answered') return { kind: 'answered', answer: first.answer };
    const second = await attempt(text);
    if (second.kind === 'answered') return { kind: 'answered', answer: second.answer };
    const notes = [noteOf(first), noteOf(second)];
    if (first.kind === 'lost' || second.kind === 'lost') return { kind: 'broken', notes };
    return start().then(
      () => second,
      (error: unknown) => ({ kind: 'broken', notes: [...notes, textOf(error)] }),
    );
  };

  return {
    ready: () => start().catch(start),
    ask(text) {
      const outcome = queue.then(() => twice(text));
      queue = outcome;
      return outcome;
    },
    stop,
  };
}

const noteOf = (attempt: Exclude<Attempt<unknown>, { kind: 'answered' }>): string =>
  attempt.kind === 'lost' ? attempt.note : `exceeded the ${attempt.resource} limit of ${attempt.limit}`;

const textOf = (error: unknown): string => (error instanceof Error ? String(error.stack) : String(error));
