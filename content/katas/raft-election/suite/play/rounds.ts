/** Follows the node under test through a schedule's rounds, and plays their cues. */
import { lasting, type WorldFault } from '#grader/sim/world/faults.ts';
import type { Timer } from '#grader/sim/world/slot.ts';
import type { Turn } from '../books/book-entries.ts';
import type { Cue, Line, Round } from '../schedules/schedule.ts';

/** What a cue can do to an execution. */
interface Means {
  at(at: number, action: () => void): void;
  say(line: Line): void;
  inject(fault: WorldFault): void;
}

/** A racing message arrives this long before the timer fires. */
const leadMs = 0.01;
/** Racing messages are at least this far apart, or a fast ticker's would not fit into a counterexample. */
const gapMinMs = 0.9;

/** The rounds of one execution. */
export class Rounds {
  readonly #rounds: readonly Round[];
  readonly #means: Means;
  #index = -1;
  #beganAt = 0;
  #racedAt = -Infinity;

  constructor(rounds: readonly Round[], means: Means) {
    this.#rounds = rounds;
    this.#means = means;
  }

  /** Call after each turn, with all the node's timers. Returns false once the last round is over. */
  follow({ kind, election, at, event }: Turn, timers: readonly Timer[]): boolean {
    if (election || kind === 'start') this.#begin(at);
    const round = this.#rounds[this.#index];
    if (round === undefined) return false;
    for (let index = timers.length - 1; index >= 0 && timers[index]!.setIn === event; index--)
      this.#race(timers[index]!, at, round);
    return true;
  }

  #begin(now: number): void {
    this.#beganAt = now;
    for (const cue of this.#rounds[++this.#index] ?? [])
      this.#withinRound(now + cue.at, () => this.#play(cue, now + cue.at));
  }

  #play(cue: Cue, now: number): void {
    if (cue.kind === 'race') return;
    if (cue.kind === 'say') return this.#means.say(cue.line);
    for (const fault of lasting({ kind: cue.kind, at: now, node: 0 }, now + cue.forMs)) this.#means.inject(fault);
  }

  #race(timer: Timer, now: number, round: Round): void {
    const arrivesAt = now + timer.delayMs - leadMs;
    const sinceMs = arrivesAt - this.#beganAt;
    if (arrivesAt <= now) return;
    for (const cue of round) {
      if (cue.kind !== 'race' || sinceMs < cue.at || sinceMs > cue.at + cue.forMs) continue;
      this.#withinRound(arrivesAt, () => {
        if (!timer.live || arrivesAt < this.#racedAt + gapMinMs) return;
        this.#racedAt = arrivesAt;
        this.#means.say(cue.line);
      });
    }
  }

  #withinRound(at: number, action: () => void): void {
    const index = this.#index;
    this.#means.at(at, () => {
      if (this.#index === index) action();
    });
  }
}
