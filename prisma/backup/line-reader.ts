import { endOfTable } from './format.ts';

const newline = 0x0a;

/** Reads a backup's text in pieces, so that memory holds at most a chunk and a row. Throws if the text ends early. */
export class LineReader {
  readonly #chunks: AsyncIterator<Buffer>;
  #unread: Buffer = Buffer.alloc(0);
  /** How many rows `tableRows` has yielded so far. */
  rows = 0;

  constructor(text: AsyncIterable<Buffer>) {
    this.#chunks = text[Symbol.asyncIterator]();
  }

  async line(): Promise<string> {
    await this.#fill();
    return this.#take(this.#unread.indexOf(newline) + 1)
      .toString()
      .slice(0, -1);
  }

  /** Batches of whole rows, up to the end of the table. */
  async *tableRows(): AsyncGenerator<Buffer> {
    for (;;) {
      await this.#fill();
      let start = 0;
      for (let end; (end = this.#unread.indexOf(newline, start) + 1) > 0; start = end) {
        if (endOfTable.compare(this.#unread, start, end) === 0) {
          const last = this.#take(end).subarray(0, start);
          if (last.length > 0) yield last;
          return;
        }
        this.rows++;
      }
      yield this.#take(start);
    }
  }

  async requireEnd(): Promise<void> {
    if (this.#unread.length > 0 || !(await this.#chunks.next()).done) throw new Error('text follows the last table');
  }

  /** Reads until a whole line is buffered. */
  async #fill(): Promise<void> {
    const pieces = [this.#unread];
    while (!pieces.at(-1)!.includes(newline)) {
      const next = await this.#chunks.next();
      if (next.done) throw new Error('the text ends early');
      pieces.push(next.value);
    }
    if (pieces.length > 1) this.#unread = Buffer.concat(pieces);
  }

  #take(bytes: number): Buffer {
    const taken = this.#unread.subarray(0, bytes);
    this.#unread = this.#unread.subarray(bytes);
    return taken;
  }
}
