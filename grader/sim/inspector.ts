/**
 * Notes a program's fields, and the code that acts, while an execution is played again for a reader. Stack traces are
 * dear, so it looks only at the moments that the reader will see. Worlds have none while they explore.
 */
import type { OwnField, Program } from '#contract/judge/judge-session.ts';
import type { TraceEvent } from '#contract/verdict/trace.ts';

/** What an inspector saw of one event. A world puts it on the trace's event, as `glimpse`. */
export interface Glimpse {
  readonly moment: string;
  /** As in `Origins`, in order: the functions that the judge called, and an Error for each call to the environment. */
  acts: unknown[];
  fields: OwnField[] | undefined;
}

export type GlimpsedEvent = TraceEvent & { glimpse?: Glimpse };

/** Events that a trace leaves out may share a moment with one that it shows. */
const glimpsesMax = 1_000;
const actsPerEventMax = 40;
const actsMax = 4_000;
/** UTF-16 units of fields, as JSON, after which only the last moments are read. They get as many again. */
const unitsMax = 500_000;
/** How many of the latest objects that `handed` was told of are still recognised. */
const handedMax = 20;

/** A trace may round its times to a tenth of a millisecond. */
const momentOf = (lane: number, at: number): string => `${lane} ${Math.round(at * 10)}`;

type Inspected = Pick<Program, 'Error' | 'fieldsOf' | 'noteChange'>;

export class Inspector {
  readonly #program: Inspected;
  #moments: Set<string>;
  readonly #glimpses: Glimpse[] = [];
  /** The program's objects, by the wrappers through which the judge calls them. */
  readonly #holders = new WeakMap<object, object>();
  #handed: object[] = [];
  /** Undefined between events, and in one that nobody will see. */
  #current: Glimpse | undefined;
  #acts = 0;
  #units = 0;

  /** `shown` come from an earlier execution of the same schedule. */
  constructor(program: Inspected, shown: readonly TraceEvent[]) {
    this.#program = program;
    this.#moments = new Set(shown.map(({ node, at }) => momentOf(node, at)));
  }

  /** An event begins. Its glimpse, if it gets one, fills as the event goes on. */
  begin(lane: number, at: number): Glimpse | undefined {
    const moment = momentOf(lane, at);
    const isWanted = this.#glimpses.length < glimpsesMax && this.#moments.has(moment);
    this.#current = isWanted ? { moment, acts: [], fields: undefined } : undefined;
    if (this.#current) this.#glimpses.push(this.#current);
    return this.#current;
  }

  /** The judge is about to call this function of the program's. */
  runs(handler: unknown): void {
    if (typeof handler === 'function' && this.#hasRoom()) this.#current!.acts.push(handler);
  }

  /** The program is calling its environment, and is still on the stack. */
  called(): void {
    if (this.#hasRoom()) this.#current!.acts.push(new this.#program.Error());
  }

  /** A value that the program is passing will arrive changed. The sentence says how. */
  changed(message: string): void {
    this.#program.noteChange?.(message);
  }

  /** The node has crashed within this event, so the rest of its handler never happened. */
  cutShort(): void {
    this.#current = undefined;
  }

  wraps(wrapper: object, holder: object): void {
    this.#holders.set(wrapper, holder);
  }

  /** The program gets an object of the judge's beside its environment, such as a session. */
  handed(object: object): void {
    this.#handed = [...this.#handed.slice(1 - handedMax), object];
  }

  /** The event is over. Reads the object behind `wrapper`. A node that is down has none, nor has one of the judge's. */
  end(wrapper: object | null | undefined, environment?: object): void {
    const glimpse = this.#current;
    const holder = wrapper && this.#holders.get(wrapper);
    this.#current = undefined;
    if (!glimpse || !holder || this.#units > 2 * unitsMax) return;
    glimpse.fields = this.#program.fieldsOf?.(holder, environment ? [environment, ...this.#handed] : this.#handed);
    const units = JSON.stringify(glimpse.fields ?? []).length;
    if (this.#units <= unitsMax && this.#units + units > unitsMax) this.#narrow(units);
    else this.#units += units;
  }

  #hasRoom(): boolean {
    return this.#current !== undefined && this.#current.acts.length < actsPerEventMax && this.#acts++ < actsMax;
  }

  /** Keeps as many of the last moments as fit at this size. Other fields go, or they would seem to hold in the gap. */
  #narrow(unitsPerEvent: number): void {
    this.#units = unitsMax + 1;
    this.#moments = new Set([...this.#moments].slice(-Math.max(1, Math.floor(unitsMax / unitsPerEvent / 2))));
    for (const glimpse of this.#glimpses) if (!this.#moments.has(glimpse.moment)) glimpse.fields = undefined;
  }
}
