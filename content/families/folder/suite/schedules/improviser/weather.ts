/**
 * The network of a seeded schedule. Some links are bad for a while, so that each request meets other nodes than the one
 * before. Slow messages and old copies lie in wait, and arrive just when their receiver has asked something new.
 */
import { calmDelayMsMax } from '#contract/folder/limits.ts';
import type { Controls } from '../../play/adversary.ts';
import type { Entry } from '../../play/clients.ts';
import type { Letter, Turn } from '../../play/scene.ts';
import { type Fate, usualDelayMs } from '../../play/script.ts';
import type { Mix } from '../mix.ts';
import { Dam } from './dam.ts';

const echoesMax = 8;
const siegeMs = { first: 250, max: 60_000 };

export class Weather {
  readonly #mix: Mix;
  readonly #controls: Controls;
  /** What may become of a message that meets trouble. */
  readonly #troubles: readonly Fate[];
  /** Chances: that a message on a good link meets trouble, that one comes twice, that a request is ambushed. */
  readonly #trouble: number;
  readonly #repeat: number;
  readonly #ambush: number;
  /** That the bad links change after a request or a result, and that links are cut at a request. */
  readonly #change: number;
  readonly #cut: number;
  readonly #holdMs: number;
  readonly #dam: Dam | undefined;
  /** By sender: a bit for each receiver. */
  #bad: number[] = [];
  #slow: Letter[] = [];
  #restsUntil = 0;
  /** `due` until it begins. */
  #siege: 'due' | 'on' | 'off';
  #afterSiege: (() => void) | undefined;

  constructor(mix: Mix, controls: Controls) {
    const { random, faults, style } = mix;
    this.#mix = mix;
    this.#controls = controls;
    const possible: Fate[] = faults.has('reordering') ? ['slow', 'slow'] : [];
    this.#troubles = faults.has('loss') ? [...possible, 'lost'] : possible;
    this.#trouble = random.pick([0.03, 0.1, 0.2, 0.35]);
    this.#repeat = faults.has('duplicates') ? random.pick([0.02, 0.1, 0.3]) : 0;
    this.#ambush = random.pick([0, 0.2, 0.6]);
    this.#change = random.pick([0, 0.3, 0.7, 1]);
    this.#cut = faults.has('partitions') ? random.pick([0, 0.1, 0.3]) : 0;
    this.#holdMs = random.pick([40, 120, 400, 2_000]);
    if (faults.has('reordering') && random.chance(style === 'burst' ? 0.4 : 0.1)) this.#dam = new Dam(mix, controls);
    this.#siege = style === 'siege' && (faults.has('loss') || faults.has('partitions')) ? 'due' : 'off';
    if (this.#change > 0) this.#changeLinks();
  }

  fateOf(letter: Letter): Fate {
    if (this.#dam?.holds(letter)) return 'slow';
    const { random, isUneven } = this.#mix;
    const { from, to } = letter.flight;
    const isBad = ((this.#bad[from] ?? 0) >> to) & 1;
    const isSpared = this.#troubles.length === 0 || letter.sentAt < this.#restsUntil;
    const fate =
      !isSpared && random.chance(isBad ? 0.9 : this.#trouble)
        ? random.pick(this.#troubles)
        : isUneven
          ? random.between(1, calmDelayMsMax)
          : usualDelayMs;
    if (fate === 'slow') {
      this.#slow.push(letter);
      this.#decideAt(letter.sentAt + calmDelayMsMax + random.between(1, this.#holdMs), 'release', letter);
    } else if (fate !== 'lost' && this.#repeat > 0 && letter.sentAt >= this.#restsUntil && random.chance(this.#repeat))
      this.#decideAt(letter.sentAt + fate + random.pick([1, 1, 1, 12, 40, 100]), 'repeat', letter);
    return fate;
  }

  after({ kind, node, at, sent }: Turn, seen: readonly Entry[]): void {
    const { random } = this.#mix;
    if (at < this.#restsUntil) return;
    if (seen.length > 0 && random.chance(kind === 'local' ? this.#change / 3 : this.#change)) this.#changeLinks();
    if (kind === 'local') {
      if (random.chance(this.#ambush)) this.#ambushAt(node);
      if (this.#repeat > 0 && this.#mix.style === 'long') this.#haunt();
      if (random.chance(this.#cut)) this.#cutAround(random.below(this.#size), random.pick([30, 100, 300]));
      if (this.#siege === 'due') this.#besiege(node);
    } else if (sent.length > 1 && random.chance(this.#ambush / 4)) this.#ambushAt(node);
  }

  rest(until: number): void {
    this.#restsUntil = until;
    for (const letter of this.#slow.splice(0)) this.#decideAt(0, 'release', letter);
  }

  afterSiege(task: () => void): void {
    if (this.#siege === 'on') this.#afterSiege = task;
    else task();
  }

  get #size(): number {
    return this.#mix.cluster.ids.length;
  }

  #decideAt(time: number, kind: 'release' | 'repeat', letter: Letter): void {
    this.#controls.at(time, () => void this.#controls.decide({ kind, message: letter.name }, letter));
  }

  /** Either some links at random, or all those to, from or around a few nodes. */
  #changeLinks(): void {
    const { random, cluster } = this.#mix;
    const size = this.#size;
    const everyone = (1 << size) - 1;
    const victims = (1 << random.below(size)) | (size > 3 && random.chance(0.6) ? 1 << random.below(size) : 0);
    const pattern = random.pick(['any', 'any', 'to', 'from', 'around']);
    this.#bad = cluster.tags.map((from) => {
      if (pattern === 'any')
        return random.uint32() & (random.uint32() | (random.uint32() & random.uint32())) & everyone;
      if ((victims >> from) & 1 && pattern !== 'to') return everyone;
      return pattern === 'from' ? 0 : victims;
    });
  }

  /** Gives a node its slow messages, and again some that it got before: its last, or the first of an earlier life. */
  #ambushAt(node: number): void {
    const { random, faults } = this.#mix;
    const { mail, world } = this.#controls;
    const { waiting = [], others = [] } = Object.groupBy(this.#slow, ({ flight }) =>
      flight.to === node ? 'waiting' : 'others',
    );
    this.#slow = others;
    for (const letter of waiting) this.#decideAt(0, 'release', letter);
    if (!faults.has('duplicates')) return;
    const inbox = mail.letters.filter(({ flight, received }) => flight.to === node && received > 0);
    const count = random.between(1, echoesMax);
    const isReborn = world.slots[node]!.life > 0;
    const echoes = random.chance(isReborn ? 0.7 : 0.2) ? this.#firstAnswers(inbox, node) : inbox.slice(-count);
    for (const letter of echoes) this.#decideAt(0, 'repeat', letter);
  }

  /** Repeats a message from long ago, which a bounded memory has forgotten. */
  #haunt(): void {
    const { letters } = this.#controls.mail;
    const old = letters[this.#mix.random.below(Math.ceil(letters.length / 4))];
    if (old) this.#decideAt(0, 'repeat', old);
  }

  /** The messages that came in answer to the node's own, from the beginning. A counter that starts again meets these. */
  #firstAnswers(inbox: readonly Letter[], node: number): Letter[] {
    return inbox.filter(({ answers }) => answers === node).slice(0, echoesMax);
  }

  #cutAround(node: number, ms: number): void {
    const cut = this.#cutOf(node);
    this.#controls.at(0, () => void this.#controls.decide({ kind: 'cut', ...cut, ms }));
  }

  #cutOf(node: number): { from: readonly number[]; to: readonly number[]; isMutual: boolean } {
    const { random, cluster } = this.#mix;
    const side = cluster.tags.filter((one) => one === node || random.chance(0.15));
    const rest = cluster.tags.filter((one) => !side.includes(one));
    const isMutual = random.chance(0.5);
    return random.chance(0.5) ? { from: side, to: rest, isMutual } : { from: rest, to: side, isMutual };
  }

  /** Renews a cut for ever longer. A program that retries often ends it by its messages, and one that backs off cannot. */
  #besiege(node: number): void {
    const { random } = this.#mix;
    const controls = this.#controls;
    const { tags } = this.#mix.cluster;
    const cut = random.chance(0.5) ? this.#cutOf(node) : { from: tags, to: tags, isMutual: false };
    const endAt = controls.world.now + random.between(4_000, siegeMs.max);
    const messagesMax = random.pick([60, 200, 600]);
    const renew = (ms: number): void => {
      const { now } = controls.world;
      if (now < endAt && controls.mail.letters.length < messagesMax && controls.decide({ kind: 'cut', ...cut, ms }))
        return controls.at(now + ms, () => renew(Math.ceil(ms * 1.5)));
      this.#siege = 'off';
      this.#afterSiege?.();
    };
    this.#siege = 'on';
    controls.at(controls.world.now + random.pick([1, 1, 15, 25]), () => renew(siegeMs.first));
  }
}
