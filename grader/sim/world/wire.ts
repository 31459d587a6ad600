/**
 * Decides each message's fate, and keeps a log that replays the same execution. A fate is a hash of the seed, the link
 * and the message's number on that link, so removing one message changes no other fate.
 */
import { draw } from './draw.ts';
import type { Fate, WorldSchedule } from './schedule.ts';

/** A cluster has no more nodes than this. */
const nodesMax = 16;
/** Sentinel delays, for a lost message and for a message without a duplicate. */
const lost = -1;
const none = -1;

type Logged = [link: number, nth: number, delayMs: number, secondMs: number];

/** Decides each message's fate, from the seed or from the schedule's list, and logs it. */
export class Wire {
  /** The delay of the message decided last; -1 = lost. */
  delayMs = 0;
  /** The delay of its duplicate; -1 = none. */
  secondMs = none;

  #schedule!: WorldSchedule<unknown>;
  #nodes = 0;
  #fates: Map<number, Fate> | null = null;
  /** Messages sent so far over each link, and whether it is cut (1), by from × nodes + to. */
  readonly #sent = new Int32Array(nodesMax * nodesMax);
  readonly #cut = new Uint8Array(nodesMax * nodesMax);
  /** Four numbers per message so far: link, nth, delay, second delay. */
  #log = new Float64Array(4096);
  #logSize = 0;

  reset(schedule: WorldSchedule<unknown>): void {
    const nodes = schedule.ids.length;
    this.#schedule = schedule;
    this.#nodes = nodes;
    this.#logSize = 0;
    this.#sent.fill(0, 0, nodes * nodes);
    this.#cut.fill(0, 0, nodes * nodes);
    this.#fates =
      schedule.fates === null
        ? null
        : new Map(schedule.fates.map((fate) => [fateKey(fate.from, fate.to, fate.nth), fate]));
  }

  /** Cuts the link from one node to another, or heals it. */
  cut(from: number, to: number, cut: boolean): void {
    this.#cut[from * this.#nodes + to] = cut ? 1 : 0;
  }

  isCut(from: number, to: number): boolean {
    return this.#cut[from * this.#nodes + to] === 1;
  }

  /** Gives every further message the shortest delay, unless its link is cut. */
  calmDown(): void {
    this.#fates = new Map();
  }

  /** Decides the fate of a link's next message, and leaves it in `delayMs` and `secondMs`. */
  decide(from: number, to: number, now: number): void {
    const link = from * this.#nodes + to;
    const nth = this.#sent[link] as number;
    this.#sent[link] = nth + 1;
    this.delayMs = lost;
    this.secondMs = none;
    if (this.#cut[link] === 0) {
      if (this.#fates === null) this.#drawFate(link, nth, now);
      else this.#replay(this.#fates.get(fateKey(from, to, nth)));
    }
    this.#remember(link, nth);
  }

  /** The fate of every message sent so far, as a list that replays them. */
  fates(): Fate[] {
    const fates: Fate[] = [];
    for (let index = 0; index < this.#logSize; index += 4) {
      const [link, nth, delayMs, secondMs] = this.#log.subarray(index, index + 4) as unknown as Logged;
      const fate: Fate = {
        from: Math.floor(link / this.#nodes),
        to: link % this.#nodes,
        nth,
        outcome: delayMs === lost ? 'drop' : delayMs,
      };
      if (secondMs !== none) fate.duplicate = secondMs;
      fates.push(fate);
    }
    return fates;
  }

  #drawFate(link: number, nth: number, now: number): void {
    const { seed, calmAt, network } = this.#schedule;
    const { loss, duplication } = network;
    const calm = now >= calmAt;
    if (!calm && loss > 0 && draw(seed, link, 4 * nth) < loss) return;
    this.delayMs = this.#delay(link, 4 * nth + 1, calm);
    if (!calm && duplication > 0 && draw(seed, link, 4 * nth + 2) < duplication)
      this.secondMs = this.#delay(link, 4 * nth + 3, calm);
  }

  #replay(fate: Fate | undefined): void {
    if (fate === undefined) this.delayMs = this.#schedule.network.delayMinMs;
    else if (fate.outcome !== 'drop') this.delayMs = fate.outcome;
    if (fate?.duplicate !== undefined) this.secondMs = fate.duplicate;
  }

  /** Whole milliseconds, which are easier to read. Later messages overtake one with a spike. */
  #delay(link: number, nth: number, calm: boolean): number {
    const { delayMinMs, delayMaxMs, spike, spikeMs } = this.#schedule.network;
    const value = draw(this.#schedule.seed, link, nth);
    if (!calm && value < spike) return Math.round(delayMaxMs + (spikeMs * value) / spike);
    return Math.round(delayMinMs + (delayMaxMs - delayMinMs) * value);
  }

  #remember(link: number, nth: number): void {
    if (this.#logSize === this.#log.length) {
      const longer = new Float64Array(this.#log.length * 2);
      longer.set(this.#log);
      this.#log = longer;
    }
    const log = this.#log;
    log[this.#logSize++] = link;
    log[this.#logSize++] = nth;
    log[this.#logSize++] = this.delayMs;
    log[this.#logSize++] = this.secondMs;
  }
}

const fateKey = (from: number, to: number, nth: number): number => (nth * nodesMax + from) * nodesMax + to;
