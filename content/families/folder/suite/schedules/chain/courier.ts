/** The network of a chain. It traces each message back to a request, whose circle then decides its fate. */
import type { Controls } from '../../play/adversary.ts';
import type { Letter } from '../../play/scene.ts';
import type { Fate } from '../../play/script.ts';
import type { Mix } from '../mix.ts';
import { type Circles, only } from './circle.ts';
import type { Link } from './link.ts';

/** How many old messages arrive at once. */
const echoesMax = 6;

export class Courier {
  /** The request that is under way. Messages that no request has caused, such as a ticker's, count as its own. */
  current: Link | undefined;
  /** By node: the last request that it answered. */
  readonly answered: (Link | undefined)[] = [];
  readonly #mix: Mix;
  readonly #controls: Controls;
  readonly #circles: Circles;
  /** By event: the request that led to it. */
  readonly #causes: (Link | undefined)[] = [];

  constructor(mix: Mix, controls: Controls, circles: Circles) {
    this.#mix = mix;
    this.#controls = controls;
    this.#circles = circles;
  }

  /** Call it after each event. */
  noteEvent(): void {
    this.#causes.push(this.#cause());
  }

  fateOf(letter: Letter): Fate {
    const { random, faults } = this.#mix;
    const link = this.#cause() ?? this.current;
    if (!link) return 1;
    const { from, to } = letter.flight;
    if (from === link.node && link.lastRoundIn !== letter.event && !link.isStuck) this.#beginRound(link, letter.event);
    if (to === link.node) link.answers.push(letter);
    if (link.passes(letter)) {
      // Repeated answers may pass for the majority that is missing.
      if (link.isStuck && to === link.node && random.chance(0.6)) this.again([letter, letter], 3);
      return random.between(1, 2);
    }
    if (!faults.has('reordering') || (faults.has('loss') && !link.isStuck && random.chance(0.2))) return 'lost';
    link.held.push(letter);
    return 'slow';
  }

  /** Lets a stuck request go on. */
  resume(link: Link): void {
    if (link.snag?.kind === 'narrowed') link.circle = this.#circles.majorityFor(link.node, 0);
    link.snag = undefined;
    this.again(link.held.filter((letter) => link.passes(letter)));
  }

  /** Lets messages arrive soon: for the first time, or once more. */
  again(letters: readonly Letter[], afterMs = 1): void {
    if (letters.length === 0) return;
    const controls = this.#controls;
    const mayRepeat = this.#mix.faults.has('duplicates');
    const chosen = letters.slice(0, echoesMax);
    controls.at(controls.world.now + afterMs, () => {
      for (const letter of chosen)
        if (!controls.decide({ kind: 'release', message: letter.name }, letter) && mayRepeat)
          controls.decide({ kind: 'repeat', message: letter.name }, letter);
    });
  }

  #cause(): Link | undefined {
    const { world, mail } = this.#controls;
    const { kind, received } = world.step;
    if (received) return this.#causes[mail.letters[received.id]!.event];
    if (kind === 'timer') return this.#causes[world.lastTimer!.setIn];
    return kind === 'local' ? this.current : undefined;
  }

  #beginRound(link: Link, event: number): void {
    const { random } = this.#mix;
    link.lastRoundIn = event;
    link.rounds++;
    if (link.isStuck && link.snag!.kind === 'narrowed') {
      const { missesItself } = link.snag!;
      const count = Math.min(missesItself ? 1 : random.pick([0, 0, 1, 1, 1]), this.#circles.majority - 1);
      const others = this.#circles.some(count, link.meets || link.circle, only(link.node));
      const hasRoom = count + 1 < this.#circles.majority && !missesItself;
      link.circle = others | (random.chance(hasRoom ? 0.7 : 0.1) ? only(link.node) : 0);
      // Late and repeated messages of the last round, or of the last request, may pass for this round's.
      if (link.rounds > 1 && random.chance(0.25)) this.again(link.held.concat(link.answers));
      else if (random.chance(0.25)) this.again(this.answered[link.node]?.answers.slice(-echoesMax) ?? []);
    } else if (link.rounds > 1 && link.roams) link.circle = this.#circles.majorityFor(link.node, ~link.circle);
  }
}
