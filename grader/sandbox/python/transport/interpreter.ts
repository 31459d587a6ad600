/** One CPython, started from an image. Only its memory crosses its wall, and it is never entered again after it has broken. */
import type { Collapse, Frame, Listener } from '#contract/judge/program-protocol.ts';
import type { Image } from './image.ts';
import { instantiate } from './instance.ts';
import { type Memory, viewsOf } from './memory.ts';
import { readFrames } from './read-frames.ts';
import { createSampler } from './sampler.ts';
import { writeFrame, writeValue } from './write-frame.ts';

export interface Interpreter {
  /** Sends an event to a life, or a command to `runtime`, and passes the calls to `listener`. */
  enter(life: number, frame: Frame, listener: Listener): void;
  collapse(): Collapse | undefined;
  /** Puts the memory back as the image has it. */
  reset(): void;
  /** Returns a function that puts the memory back as it is now. */
  remember(): () => void;
  /** See sampler.ts. */
  sampleStack(): () => string;
}

/** In place of a life's number: `command` in runtime/turns.py. */
export const runtime = -1;

// These agree with runtime/wire.py.
const judgeFile = 3;
const status = { heard: 0, unreadable: 1, stopped: 2 };

const done: Frame = ['done'];

export function startInterpreter(python: WebAssembly.Module, image: Image, heapMib: number): Interpreter {
  const { addresses } = image;
  const eventNumbers = new Map<unknown, number>(image.events.map((name, index) => [name, index]));
  let collapse: Collapse | undefined;
  let listener: Listener = () => undefined;
  /** What the listener threw. It must not unwind through the interpreter's frames. */
  let stop: { thrown: unknown } | undefined;

  const outOfMemory = (): void => void (collapse ??= { kind: 'exhausted', resource: 'memory', limit: heapMib });

  /** Passes the collected calls to the listener. */
  const hear = (): number => {
    if (stop || collapse) return status.stopped;
    const calls = readFrames(current(), addresses);
    if (calls === 'unreadable') return status.unreadable;
    if (calls === 'too-large') {
      outOfMemory();
      return status.stopped;
    }
    try {
      for (let index = 0; index < calls.length; index++) {
        const answer = listener(calls[index]!);
        if (answer !== undefined) fitted(writeValue(memory, image.inbox.at, answer));
      }
      return status.heard;
    } catch (thrown) {
      stop = { thrown };
      return status.stopped;
    }
  };
  const fitted = (end: number): void => {
    if (end > image.inbox.at + image.inbox.length) outOfMemory();
  };

  const sampler = createSampler();
  const exports = instantiate(
    { python, trampoline: Uint8Array.from(image.trampoline) },
    { bytesMax: heapMib * 2 ** 20, outOfMemory },
    {
      _Py_CheckEmscriptenSignals_Helper: sampler.tick,
      fd_write(file: number, parts: number, count: number, written: number) {
        const { view } = current();
        let length = 0;
        for (let part = 0; part < count; part++) length += view.getUint32(parts + 8 * part + 4, true);
        // The status travels as the number of bytes written. Writes to other files are dropped.
        view.setUint32(written, file === judgeFile ? hear() : length, true);
        return 0;
      },
    },
  );
  let memory = viewsOf(exports.memory.buffer);
  /** Growing detaches the old buffer, whose views then have no entries. */
  const current = (): Memory => (memory.bytes[0] === undefined ? (memory = viewsOf(exports.memory.buffer)) : memory);

  const last = image.regions.at(-1)!;
  const missing = last.at + last.length - memory.bytes.length;
  if (missing > 0) exports.memory.grow(Math.ceil(missing / 65_536));
  const reset = (): void => {
    let from = 0;
    for (const { at, length } of image.regions) current().bytes.set(image.bytes.subarray(from, (from += length)), at);
  };
  reset();

  const callAt = exports.PyObject_CallNoArgs;
  /** Returns the address of the function's result, or 0 after a collapse. */
  const call = (entryPoint: number): number => {
    try {
      const returned = collapse ? 0 : callAt(entryPoint);
      if (returned === 0) throw new Error('No answer');
      return returned;
    } catch (thrown) {
      // CPython does not check its stack when it frees, hashes or iterates a chain of objects. A chain of 10,000 is
      // freed, and one of 30,000 overflows V8's stack. In between, the result depends on what V8 has optimised.
      collapse ??= { kind: 'crashed', error: thrown instanceof RangeError ? tooDeep : broken };
      return 0;
    }
  };
  return {
    enter(life, frame, hearing) {
      const kind = life === runtime ? frame[0]! : (eventNumbers.get(frame[0]) ?? null);
      if (!collapse) fitted(writeFrame(current(), image.inbox.at, life, kind, frame));
      listener = hearing;
      stop = undefined;
      const returned = call(life === runtime ? addresses.command : addresses.turn);
      let heard = hear();
      if (heard === status.unreadable && call(addresses.simplify) !== 0) heard = hear();
      if (collapse) throw new Error('The interpreter has stopped');
      if (stop) throw (stop as { thrown: unknown }).thrown;
      if (heard === status.heard && returned === addresses.true) hearing(done);
    },
    collapse: () => collapse,
    reset,
    sampleStack() {
      let sample = 0;
      this.enter(runtime, ['sampler', 0], ([, address]) => void (sample = address as number));
      return sampler.start(exports, sample);
    },
    remember() {
      const regions = image.regions.with(-1, { at: last.at, length: exports.sbrk(0) - last.at });
      const copies = regions.map(({ at, length }) => ({ at, bytes: current().bytes.slice(at, at + length) }));
      return () => copies.forEach(({ at, bytes }) => current().bytes.set(bytes, at));
    },
  };
}

const tooDeep = 'RecursionError: your code, or a value that it built, is nested too deeply.';
const broken = 'Your code stopped the Python interpreter.';
