/**
 * The part of docs/reference/protocol.md that the katas with frames of their own share, for a Node.js program that
 * wraps a JavaScript solution.
 */
import { pathToFileURL } from 'node:url';
import { call, read } from './lines.ts';

/** What every life has. */
export interface Common {
  clock: number;
  epoch: number;
  setTimer(milliseconds: number, callback: () => void): number;
  clearTimer(id: number): void;
}

/** By event. Each returns the values of its `done`. */
export type Handlers = Record<string, (...values: never[]) => unknown[] | void>;

/** The module that the command line names. */
export const solution: unknown = await import(pathToFileURL(process.argv[2]!).href);

function lifeOf(epoch: number, open: (common: Common) => Handlers): { common: Common; handlers: Handlers } {
  const timers = new Map<number, () => void>();
  let lastId = 0;
  const common: Common = {
    clock: 0,
    epoch,
    setTimer(milliseconds, callback) {
      timers.set(++lastId, callback);
      call('setTimer', lastId, milliseconds);
      return lastId;
    },
    clearTimer: (id) => void (timers.delete(id) && call('clearTimer', id)),
  };
  const own = open(common);
  const timer = (id: number) => {
    const callback = timers.get(id)!;
    timers.delete(id);
    callback();
    return own.timer?.();
  };
  return { common, handlers: { ...own, start: () => [], timer } };
}

/** `settle` lets a solution's promises run before each `done`. */
export async function serve(kata: string, open: (common: Common) => Handlers, settle?: () => Promise<void>) {
  const lives = new Map<unknown, ReturnType<typeof lifeOf>>();
  for (;;) {
    const [name, number, clock, ...values] = read();
    if (name === 'hello') call('hello', 1, kata);
    else if (name === 'end') lives.delete(number);
    else {
      if (name === 'start') {
        if (lives.has(number)) throw new Error(`The judge never ended life ${String(number)}`);
        lives.set(number, lifeOf(values[1] as number, open));
      }
      const { common, handlers } = lives.get(number)!;
      common.clock = clock as number;
      try {
        const done = handlers[name as string]!(...(values as never[])) ?? [];
        if (settle) await settle();
        call('done', ...done);
      } catch (error) {
        call('failed', String(error));
      }
    }
  }
}
