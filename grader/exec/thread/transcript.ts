/** Every line of the judged executions, to replay them. A very long job keeps only its first and its latest. */

export interface Line {
  life: number;
  /** A `call` is the program's. `event` and `answer` are the judge's. */
  kind: 'event' | 'answer' | 'call';
  text: string;
}

/** Roughly in bytes: for the first executions, for the latest, and for any one. A usual job needs less in all. */
const sizeMax = 64_000_000;
const lineOverhead = 80;

export class Transcript {
  /** By number, in order. */
  readonly executions = new Map<number, Line[]>();
  /** The sizes of the executions that newer ones may push out. */
  readonly #latest = new Map<number, number>();
  #firstSize = 0;
  #latestSize = 0;
  #number = 0;
  #lines: Line[] = [];
  #size = 0;
  #isFull = false;

  constructor() {
    this.executions.set(this.#number, this.#lines);
  }

  add(life: number, kind: Line['kind'], text: string): void {
    if (kind === 'event') this.#isFull = this.#size > sizeMax;
    if (this.#isFull) return;
    this.#lines.push({ life, kind, text });
    this.#size += text.length + lineOverhead;
  }

  /** Leaves out the current execution, which the program did not finish and a replay would not finish either. */
  dropPage(): void {
    this.#lines.length = 0;
  }

  /** Another execution begins. */
  turnPage(): void {
    if (this.#lines.length === 0) return;
    if (this.#firstSize < sizeMax) this.#firstSize += this.#size;
    else this.#keepAmongLatest();
    this.#size = 0;
    this.executions.set(++this.#number, (this.#lines = []));
  }

  #keepAmongLatest(): void {
    for (const [number, size] of this.#latest) {
      if (this.#latestSize + this.#size <= sizeMax) break;
      this.#latestSize -= size;
      this.#latest.delete(number);
      this.executions.delete(number);
    }
    this.#latest.set(this.#number, this.#size);
    this.#latestSize += this.#size;
  }
}
