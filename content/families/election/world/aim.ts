/** Finds the messages that a schedule's troubles aim at. */
import type { Clock } from './clock.ts';
import type { Nodes } from './nodes.ts';
import type { Schedule, Trouble } from './schedule.ts';

interface Countdown {
  trouble: Trouble;
  /** How many messages it has still to let pass. */
  toPass: number;
  strikes: number;
}

const fits = ({ call }: Trouble, name: string, routine: boolean): boolean =>
  call === 'all' || (call === 'any' ? !routine : call === name);

export class Aim {
  readonly #countdowns: Countdown[];
  readonly #lastsMs: number;
  readonly #clock: Clock;
  readonly #nodes: Nodes;
  /** No trouble recurs before this time on the schedule's clock. */
  #restsUntil = 0;

  constructor({ troubles, lastsMs }: Schedule, clock: Clock, nodes: Nodes) {
    this.#countdowns = troubles.map((trouble) => ({ trouble, toPass: trouble.nth, strikes: 0 }));
    this.#lastsMs = lastsMs;
    this.#clock = clock;
    this.#nodes = nodes;
  }

  get hasStruck(): boolean {
    return this.#countdowns.some(({ strikes }) => strikes > 0);
  }

  /** Ask once per message. If several troubles aim at it, the first strikes. */
  troubleFor(client: number, name: string, routine: boolean): Trouble | undefined {
    const { now } = this.#clock;
    if (now > this.#lastsMs) return undefined;
    let struck: Trouble | undefined;
    for (const countdown of this.#countdowns) {
      const { trouble, strikes } = countdown;
      const { at, who, withinMs = Infinity, recurs } = trouble;
      if (strikes === (recurs?.times ?? 1) || now < at || now > at + withinMs) continue;
      if (recurs && (struck || now < this.#restsUntil)) continue;
      if (!fits(trouble, name, routine) || this.#nodes.find(who)?.process.life.client !== client) continue;
      if (countdown.toPass-- > 0) continue;
      countdown.strikes++;
      struck ??= trouble;
    }
    if (struck?.recurs) {
      this.#clock.setBackTo(struck.at);
      this.#restsUntil = struck.at + struck.recurs.everyMs;
    }
    return struck;
  }
}
