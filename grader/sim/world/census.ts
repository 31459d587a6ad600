/** Counts an execution's events by the timer or call that made them. It is slow, so worlds usually have none. */
import type { EventSource, Position, Program } from '#contract/judge/judge-session.ts';
import { draw } from './draw.ts';

interface Site {
  /** Undefined for a timer. */
  call: string | undefined;
  position: Position | undefined;
  events: number;
  /** How many of a timer's events had each delay. */
  delays: Map<number, number>;
}

/** Finding a line costs more than an event. So after this many timers and calls, a census takes ever rarer samples. */
const countedExactly = 1_000;

/** A world tells it of each timer and call while the program is still on the stack, which gives the line. */
export class Census {
  readonly #program: Pick<Program, 'Error' | 'locate'>;
  readonly #sites = new Map<string, Site>();
  #heard = 0;

  constructor(program: Pick<Program, 'Error' | 'locate'>) {
    this.#program = program;
  }

  call(name: string): void {
    const weight = this.#nextWeight();
    if (weight > 0) this.#siteOf(name).events += weight;
  }

  /** Returns the callback to use in place of the program's, because a timer that is cleared makes no event. */
  timer(delayMs: number, callback: () => unknown): () => unknown {
    const weight = this.#nextWeight();
    if (weight === 0) return callback;
    const site = this.#siteOf(undefined);
    const rounded = Number(Math.max(0, delayMs).toPrecision(2));
    return () => {
      site.events += weight;
      site.delays.set(rounded, (site.delays.get(rounded) ?? 0) + weight);
      return callback();
    };
  }

  /** Empty if the world told of nothing. */
  busiest(): EventSource {
    const [site] = [...this.#sites.values()].sort((one, other) => other.events - one.events);
    if (site === undefined) return {};
    const [usual] = [...site.delays].sort((one, other) => other[1] - one[1]);
    return { call: site.call, timerMs: usual?.[0], ...site.position };
  }

  /** How many timers or calls the next one stands for, or 0 if it is no sample. */
  #nextWeight(): number {
    const weight = Math.ceil(++this.#heard / countedExactly);
    return draw(0, 0, this.#heard) * weight < 1 ? weight : 0;
  }

  #siteOf(call: string | undefined): Site {
    const position = this.#program.locate(new this.#program.Error());
    const key = `${call} ${position?.line}`;
    const site = this.#sites.get(key) ?? { call, position, events: 0, delays: new Map<number, number>() };
    this.#sites.set(key, site);
    return site;
  }
}
