/** One instance of the learner's module: its memory, its imports, and the line to the life that it serves. */
import type { Frame, Listener } from '#contract/judge/program-protocol.ts';
import { type Reader, type Views, viewsOf, type Writer } from './slots.ts';
import { systemFor } from './system.ts';

/** The exports of wire/. */
interface Exports {
  memory: WebAssembly.Memory;
  _initialize(): void;
  turn(slots: number): void;
  waits(): void;
  layout(): void;
  function(index: number): void;
}

/** What all instances of a module share. */
export interface Shared {
  module: WebAssembly.Module;
  reader: Reader;
  writer: Writer;
  /** Must throw. */
  outOfMemory(): never;
  /** A watched life has set a timer. */
  timed(line: number, nanos: number): void;
}

const lineUnitsMax = 16_384;
const answersMax = 100;
const ignore: Listener = () => undefined;

export class Instance {
  readonly exports: Exports;
  readonly globals: WebAssembly.Global[];
  #views: Views;
  #listener = ignore;
  #watched = false;
  /** Once Go's runtime has begun to report its end, the output is the cause. */
  #dying = false;
  #unprinted = '';

  constructor({ module, reader, writer, outOfMemory, timed }: Shared) {
    const dojo = {
      read: (address: number): void => writer.copyTo(this.views(), address),
      write: (address: number, slots: number): number => {
        const call = reader.read(this.views(), address, slots);
        if (this.#unprinted !== '' && call[0] === 'done') this.#flush();
        const answer = this.#listener(call);
        return answer === undefined ? 0 : writer.hold([answer]);
      },
      dying: (): void => {
        this.#flush();
        this.#dying = true;
      },
      died: (line: number): never => this.fail(this.#unprinted.trim().replaceAll(/\n\t?/g, '; '), line),
      starved: outOfMemory,
      timed,
    };
    const output = { listens: () => this.#watched || this.#dying, write: (text: string) => this.#print(text) };
    const system = systemFor(module, () => this.views(), output);
    const { exports } = new WebAssembly.Instance(module, { dojo, wasi_snapshot_preview1: system });
    this.exports = exports as unknown as Exports;
    this.globals = Object.values(exports).filter((one) => one instanceof WebAssembly.Global);
    this.#views = viewsOf(this.exports.memory.buffer);
  }

  /** Growing detaches the old buffer, whose views then have no entries. */
  views(): Views {
    return this.#views.bytes[0] === undefined ? (this.#views = viewsOf(this.exports.memory.buffer)) : this.#views;
  }

  serve(listener: Listener, watched: boolean): void {
    this.#listener = listener;
    this.#watched = watched;
    this.#dying = false;
    this.#unprinted = '';
  }

  /** Its listener would keep the life's whole execution from the collector. */
  retire(): void {
    this.serve(ignore, false);
  }

  /** Returns the values of the `done` with which one of wire/questions.go answers. */
  ask(question: () => void): Frame {
    let answer: Frame = [];
    this.serve((call) => void (answer = call.slice(1)), false);
    question();
    return answer;
  }

  /** Returns the values of each call with which wire/waits.go answers. The life hears none of them. */
  waits(): Frame[] {
    const answers: Frame[] = [];
    const listener = this.#listener;
    this.#listener = (call) => void (answers.length < answersMax && answers.push(call.slice(1)));
    try {
      this.exports.waits();
    } finally {
      this.#listener = listener;
    }
    return answers;
  }

  /** Ends the event with the program's error. */
  fail(error: string, line: number): never {
    this.#listener(['failed', error, line]);
    throw new Error(error);
  }

  #print(text: string): void {
    const lines = this.#dying ? [this.#unprinted + text] : (this.#unprinted + text).split('\n');
    this.#unprinted = lines.pop()!.slice(0, lineUnitsMax);
    for (const line of lines) this.#listener(['print', line]);
  }

  #flush(): void {
    if (this.#unprinted !== '') this.#print('\n');
  }
}
