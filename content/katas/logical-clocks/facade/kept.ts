/**
 * The stamps and messages that an instance has returned or received. One that changes inside the program changes here
 * too, so the rules about sharing apply. The program rereads them only when the suite looks at one again.
 */
import type { Frame, Value } from '#contract/judge/program-protocol.ts';
import { Fault } from '#grader/facade/life.ts';
import type { Message } from '../api.d.ts';
import type { Instance } from './instance.ts';

export const isList = (value: Value | undefined): value is Frame => Array.isArray(value);

/** In the order of a frame. */
const fields = ['lamport', 'vector', 'from', 'to'] as const;

export class Kept {
  readonly #instance: Instance;
  readonly #rows: (Value | undefined)[] = [];
  /** For each row, how many events the instance had had when it was read. */
  readonly #readAt: number[] = [];

  constructor(instance: Instance) {
    this.#instance = instance;
  }

  /** Keeps a method's result. Anything that is not a stamp goes to the suite as it is. */
  returned(row: Value | undefined): unknown {
    const index = this.#keep(row, this.#instance.events);
    return isList(row) ? new KeptStamp(this, index) : row;
  }

  /** Makes the suite's message follow the program's copy of it. */
  received(message: Message): void {
    const index = this.#keep(undefined, -1);
    fields.forEach((name, field) => Object.defineProperty(message, name, { get: () => this.read(index, field) }));
  }

  read(index: number, field: number): Value | undefined {
    if (this.#readAt[index] !== this.#instance.events) this.#reread();
    const row = this.#rows[index];
    return isList(row) ? row[field] : undefined;
  }

  #keep(row: Value | undefined, readAt: number): number {
    this.#readAt.push(readAt);
    return this.#rows.push(row) - 1;
  }

  #reread(): void {
    const rows = this.#instance.ask(['reread', 0])[1];
    const given = isList(rows) ? rows : [];
    const due = this.#rows.length;
    if (given.length < due)
      throw new Fault(
        `Your program answered \`reread\` with ${given.length} of the ${due} stamps and messages so far.`,
      );
    for (let index = 0; index < due; index++) this.#rows[index] = given[index];
    this.#readAt.fill(this.#instance.events);
  }
}

class KeptStamp {
  readonly #kept: Kept;
  readonly #index: number;

  constructor(kept: Kept, index: number) {
    this.#kept = kept;
    this.#index = index;
  }

  get lamport(): unknown {
    return this.#kept.read(this.#index, 0);
  }

  get vector(): unknown {
    return this.#kept.read(this.#index, 1);
  }

  get from(): unknown {
    return this.#kept.read(this.#index, 2);
  }

  get to(): unknown {
    return this.#kept.read(this.#index, 3);
  }
}
