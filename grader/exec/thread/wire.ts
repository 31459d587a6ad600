/** Lines to and from the program. Every read and write blocks. */
import { readSync, writeSync } from 'node:fs';
import { StringDecoder } from 'node:string_decoder';
import { isDeepStrictEqual } from 'node:util';
import { cells, type Link, states, wakeUp } from '../link.ts';
import { frameIn, lineUnitsMax, type Stop, Troubled } from '../protocol.ts';

export class Wire {
  readonly #link: Link;
  readonly #hello: string;
  readonly #bytes = Buffer.allocUnsafe(65_536);
  readonly #decoder = new StringDecoder('utf8');
  /** Read from the pipe, but not yet returned. */
  #text = '';
  #hasEnded = false;
  #event: string;
  #last: string | undefined = undefined;

  /** Exchanges `hello`, which has a time limit of its own. */
  constructor(link: Link, hello: string) {
    this.#link = link;
    this.#hello = this.#event = hello;
    const line = this.#unlessHello();
    if (line) throw new Troubled({ kind: frameIn(line) ? 'wrong-hello' : 'not-a-frame', event: hello, line });
    this.expect(hello);
  }

  /** Says that the program is now to answer this line, and restarts its time. */
  expect(event: string): void {
    Atomics.add(this.#link.shared, cells.progress, 1);
    this.#event = event;
    this.#last = undefined;
  }

  write(lines: string): void {
    try {
      const bytes = Buffer.from(lines);
      for (let at = 0; at < bytes.length;) at += writeSync(this.#link.toProgram, bytes, at);
    } catch (error) {
      // The program has closed its input. The next read finds out more.
      if ((error as NodeJS.ErrnoException).code !== 'EPIPE') throw error;
    }
  }

  /** The next line that is not blank. Trimming also removes a carriage return and a byte order mark. */
  read(): string {
    for (;;) {
      const end = this.#text.indexOf('\n');
      if ((end < 0 ? this.#text.length : end) > lineUnitsMax)
        throw new Troubled({ kind: 'huge', event: this.#event, line: this.#text.slice(0, 1_000) });
      if (end < 0) {
        this.#fill();
        continue;
      }
      const line = this.#text.slice(0, end).trim();
      this.#text = this.#text.slice(end + 1);
      if (line !== '') return (this.#last = line);
    }
  }

  /** Throws if output has arrived that no event asked for. */
  refuseExtra(): void {
    const extra = this.#text.trim();
    if (extra !== '') throw new Troubled({ kind: 'extra', event: this.#event, line: extra.split('\n', 1)[0]! });
  }

  /** Also finds such output if it is still on its way, because it then comes before the answer to another `hello`. */
  refuseLate(): void {
    const event = this.#event;
    this.expect(this.#hello);
    const line = this.#unlessHello();
    if (line) throw new Troubled({ kind: 'extra', event, line });
  }

  /** Sends `hello`, and returns the program's next line unless that is the same. */
  #unlessHello(): string | undefined {
    this.write(`${this.#hello}\n`);
    const line = this.read();
    return isDeepStrictEqual(frameIn(line), frameIn(this.#hello)) ? undefined : line;
  }

  #fill(): void {
    if (this.#hasEnded) throw this.#stopped('exited');
    const { fromProgram, shared } = this.#link;
    const chunk = this.#decoder.write(this.#bytes.subarray(0, readSync(fromProgram, this.#bytes)));
    const state = Atomics.load(shared, cells.state);
    if (state === states.halted) throw this.#stopped('silent');
    this.#hasEnded = state === states.exited && chunk.includes(wakeUp);
    this.#text += this.#hasEnded ? chunk.slice(0, chunk.lastIndexOf(wakeUp)) : chunk;
  }

  #stopped(kind: Stop['kind']): Troubled {
    return new Troubled({ kind, event: this.#event, last: this.#last, partial: this.#text });
  }
}
