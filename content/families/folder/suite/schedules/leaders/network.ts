/** The network under leader changes. A message arrives at once or is withheld, so the program's timers are the only clock. */
import type { Controls } from '../../play/adversary.ts';
import type { Letter } from '../../play/context.ts';
import type { Fate } from '../../play/script.ts';
import type { Mix } from '../mix.ts';
import { has, type NodeSet } from '../node-set.ts';
import type { Round, Rounds } from './rounds.ts';

export class Network {
  /** The nodes that can talk to each other. Each round has its own reach. */
  connected: NodeSet;
  /** Whether a withheld message can arrive later. Otherwise it is lost. */
  readonly mayDelay: boolean;
  readonly #mix: Mix;
  readonly #controls: Controls;
  readonly #rounds: Rounds;
  readonly #onQuiet: () => void;
  /** When the last message that is on its way arrives. Undefined once `onQuiet` has been told. */
  #busyUntil: number | undefined;

  /** `onQuiet` runs as a task, each time that all messages have arrived. */
  constructor(mix: Mix, controls: Controls, rounds: Rounds, onQuiet: () => void) {
    this.connected = mix.everyone;
    this.mayDelay = mix.faults.has('reordering');
    this.#mix = mix;
    this.#controls = controls;
    this.#rounds = rounds;
    this.#onQuiet = onQuiet;
  }

  fateOf(letter: Letter): Fate {
    const { random, faults } = this.#mix;
    const round = this.#rounds.around(letter.flight);
    if (this.#passes(letter, round)) {
      const delayMs = random.between(1, 2);
      this.stayBusy(delayMs);
      return delayMs;
    }
    // Slow heartbeats would pile up, and tell nothing new.
    return !this.mayDelay || (round?.isRepeat && faults.has('loss')) ? 'lost' : 'slow';
  }

  /** Delivers what was withheld of a round, as far as it may reach now. */
  release(round: Round): void {
    const withheld = round.calls.concat(round.answers).filter(({ arrivals }) => arrivals.length === 0);
    this.deliver(withheld.filter((letter) => this.#passes(letter, round)));
  }

  /** Lets messages arrive now, for the first time or once more, as far as the faults allow. Only a task may call this. */
  deliver(letters: readonly Letter[]): void {
    for (const letter of letters)
      this.#controls.decide(
        { kind: letter.arrivals.length === 0 ? 'release' : 'repeat', message: letter.name },
        letter,
      );
    this.stayBusy();
  }

  /** Puts `onQuiet` off for so long, or has it run again. */
  stayBusy(forMs = 0): void {
    const until = this.#controls.world.now + forMs;
    if (this.#busyUntil === undefined) this.#controls.at(until + 1, this.#check);
    this.#busyUntil = Math.max(this.#busyUntil ?? 0, until);
  }

  readonly #check = (): void => {
    const until = this.#busyUntil!;
    if (until >= this.#controls.world.now) return this.#controls.at(until + 1, this.#check);
    this.#busyUntil = undefined;
    this.#onQuiet();
  };

  #passes({ flight: { from, to } }: Letter, round: Round | undefined): boolean {
    const { members } = this.#rounds;
    if (!has(members, from) || !has(members, to)) return true;
    if (!round) return from === to || (has(this.connected, from) && has(this.connected, to));
    return to === round.node && from !== to ? round.hears && has(this.connected, to) : has(round.reach, to);
  }
}
