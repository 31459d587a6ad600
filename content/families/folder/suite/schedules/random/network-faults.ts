/** A random schedule's network: messages that are slow, lost or repeated, and short cuts. */
import { calmDelayMsMax } from '#contract/folder/limits.ts';
import type { Controls } from '../../play/adversary.ts';
import type { Letter, Turn } from '../../play/context.ts';
import { type Fate, usualDelayMs } from '../../play/script.ts';
import { drawLinks, type Mix, timeouts } from '../mix.ts';
import { has, type NodeSet } from '../node-set.ts';

export class NetworkFaults {
  readonly #mix: Mix;
  readonly #controls: Controls;
  /** What may become of a message that meets trouble. */
  readonly #troubles: readonly Fate[];
  /** Chances: that a message meets trouble, that one comes twice, and that links are cut at a request. */
  readonly #trouble: number;
  readonly #repeat: number;
  readonly #cut: number;
  /** How many of the program's time-outs a slow message may take. */
  readonly #slowness: number;
  /** By sender: the receivers of its bad links. They stall a request for long enough that others pile up behind it. */
  readonly #bad: NodeSet[];
  readonly #slow: Letter[] = [];
  /** A node whose messages all wait, and then arrive newest first. Single slow ones seldom leave it with many too early. */
  #backlog: { node: number; letters: Letter[] } | undefined;
  #restsUntil = 0;

  constructor(mix: Mix, controls: Controls) {
    const { random, faults, style, cluster } = mix;
    this.#mix = mix;
    this.#controls = controls;
    const possible: Fate[] = faults.has('reordering') ? ['slow', 'slow'] : [];
    this.#troubles = faults.has('loss') ? [...possible, 'lost'] : possible;
    this.#trouble = random.pick(style === 'cascade' ? [0, 0.3] : [0.05, 0.2, 0.35, 0.5]);
    this.#repeat = faults.has('duplicates') ? random.pick([0.02, 0.1, 0.3]) : 0;
    this.#cut = faults.has('partitions') ? random.pick([0, 0.1, 0.3]) : 0;
    const hasBadLinks = style !== 'cascade' && random.chance(0.5);
    this.#bad = cluster.tags.map(() => (hasBadLinks ? random.uint32() & (random.uint32() | random.uint32()) : 0));
    this.#slowness = random.pick([0.15, 0.5, 1.5, 8]);
    if (faults.has('reordering') && random.chance(style === 'burst' ? 0.4 : 0.1))
      this.#backlog = { node: random.pick(cluster.tags), letters: [] };
  }

  fateOf(letter: Letter): Fate {
    if (this.#joinsBacklog(letter)) return 'slow';
    const { random, isUneven } = this.#mix;
    const { sentAt } = letter;
    const isResting = sentAt < this.#restsUntil;
    if (
      !isResting &&
      this.#troubles.length > 0 &&
      random.chance(has(this.#bad[letter.flight.from]!, letter.flight.to) ? 0.9 : this.#trouble)
    ) {
      const fate = random.pick(this.#troubles);
      if (fate === 'lost') return fate;
      this.#slow.push(letter);
      const holdMs = random.fraction() * this.#slowness * this.#controls.timeoutMs;
      this.#decideAt(sentAt + calmDelayMsMax + 1 + holdMs, 'release', letter);
      return fate;
    }
    const delayMs = isUneven ? random.between(1, calmDelayMsMax) : usualDelayMs;
    if (!isResting && random.chance(this.#repeat))
      this.#decideAt(sentAt + delayMs + random.pick([1, 1, 1, 12, 40, 100]), 'repeat', letter);
    return delayMs;
  }

  after({ kind, at }: Turn): void {
    if (kind !== 'local' || at < this.#restsUntil) return;
    const { random, style } = this.#mix;
    this.perhapsCut();
    if (style !== 'long' || this.#repeat === 0) return;
    // A bounded memory has forgotten a message from long ago.
    const { letters } = this.#controls.mail;
    const old = letters[random.below(Math.ceil(letters.length / 4))];
    if (old) this.#decideAt(0, 'repeat', old);
  }

  rest(until: number): void {
    this.#restsUntil = until;
    for (const letter of this.#slow.splice(0)) this.#decideAt(0, 'release', letter);
  }

  #joinsBacklog(letter: Letter): boolean {
    const backlog = this.#backlog;
    // A node's messages at its start have nothing to do with requests.
    if (letter.flight.to !== backlog?.node || this.#controls.clients.counts.request === 0) return false;
    if (backlog.letters.push(letter) > 1) return true;
    this.#controls.at(letter.sentAt + this.#mix.random.pick([2, 4, 9]) * usualDelayMs, () => {
      for (const held of backlog.letters.toReversed())
        this.#controls.decide({ kind: 'release', message: held.name }, held);
      this.#backlog = undefined;
    });
    return true;
  }

  #decideAt(time: number, kind: 'release' | 'repeat', letter: Letter): void {
    this.#controls.at(time, () => void this.#controls.decide({ kind, message: letter.name }, letter));
  }

  perhapsCut(): void {
    if (!this.#mix.random.chance(this.#cut)) return;
    const ms = timeouts(this.#controls, this.#mix.random.pick([0.1, 0.4, 1.2, 3]));
    const cut = { kind: 'cut', ...drawLinks(this.#mix), ms } as const;
    this.#controls.at(0, () => void this.#controls.decide(cut));
  }
}
