/**
 * A helper reads hostile texts for us in a process of its own, one at a time. Whose failure it is when that process ends without an answer
 * is decided here: a text is to blame that uses up the process twice, the second time a fresh one, while a third comes up and works.
 * Everything else is ours: the machine killed, stopped or starved the process, and the text deserves another judge.
 */
import type { Broken, Exhausted } from './outcome.ts';

export type Attempt<Answer> =
  /** `spent`: the process is to be asked nothing more. */
  | { kind: 'answered'; answer: Answer; spent: boolean }
  /** The text used up what it may use, or made the process end itself. */
  | Exhausted
  /** The process was killed or stood still, or failed in a way of ours. */
  | { kind: 'lost'; note: string };

export interface HelperProcess<Text, Answer> {
  /** Resolves once the process has done its work on something harmless. Rejects where it ends before. */
  ready: Promise<unknown>;
  /** Only after `answered` may the process be asked again. */
  attempt(text: Text): Promise<Attempt<Answer>>;
  /** Resolves when the process has ended, whoever ended it. */
  gone: Promise<unknown>;
  /** Ends it at once. Resolves when it is gone. */
  kill(): Promise<void>;
}

export type HelperReply<Answer> = { kind: 'answered'; answer: Answer } | Exhausted | Broken;

export interface Helper<Text, Answer, Process> {
  /** The process, started where there is none. Rejects where none comes up, tried twice. */
  ready(): Promise<Process>;
  ask(text: Text): Promise<HelperReply<Answer>>;
  /** Ends the process. Whoever asks next starts another. */
  stop(): Promise<void>;
}

/** By the wall clock, as nothing hostile has been read yet: whatever takes as long is our failure. */
const startMsMax = 60_000;

/** Makes a helper. `open` starts a process. */
export function createHelper<Text, Answer, Process extends HelperProcess<Text, Answer>>(
  open: () => Process,
): Helper<Text, Answer, Process> {
  let current: Promise<Process> | undefined;
  let queue: Promise<unknown> = Promise.resolve();

  const comeUp = async (): Promise<Process> => {
    const process = open();
    const late = setTimeout(() => void process.kill(), startMsMax);
    try {
      await process.ready;
      return process;
    } catch (error) {
      void process.kill();
      throw error;
    } finally {
      clearTimeout(late);
    }
  };

  const start = (): Promise<Process> => {
    if (current) return current;
    const mine = comeUp();
    current = mine;
    const forget = () => void (current === mine && (current = undefined));
    // One that dies while nobody asks is replaced by whoever asks next.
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
