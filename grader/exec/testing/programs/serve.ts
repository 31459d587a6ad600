/** The part of docs/protocol.md that all katas share, for a Node.js program that wraps a JavaScript solution. */
import { readSync, writeSync } from 'node:fs';
import { StringDecoder } from 'node:string_decoder';
import { pathToFileURL } from 'node:url';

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

let output = '';
export const call = (...frame: unknown[]): void => void (output += `${JSON.stringify(frame)}\n`);

export function ask<Answer>(...frame: unknown[]): Answer {
  call(...frame);
  return read()[1] as Answer;
}

const [bytes, decoder] = [Buffer.alloc(65_536), new StringDecoder()];
let input = '';

/** Flushes only when it must wait. */
function read(): unknown[] {
  while (!input.includes('\n')) {
    if (output !== '') writeSync(1, output);
    output = '';
    const length = readSync(0, bytes);
    if (length === 0) process.exit();
    input += decoder.write(bytes.subarray(0, length));
  }
  const line = input.slice(0, input.indexOf('\n'));
  input = input.slice(line.length + 1);
  return JSON.parse(line) as unknown[];
}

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
