/**
 * Holds back all messages to one node for a while, and then lets the newest arrive first. Single slow messages seldom
 * leave a node with more than two or three that it cannot use yet.
 */
import type { Controls } from '../../play/adversary.ts';
import type { Letter } from '../../play/scene.ts';
import type { Mix } from '../mix.ts';

export class Dam {
  readonly #controls: Controls;
  readonly #node: number;
  readonly #holdMs: number;
  /** Undefined once it has broken. */
  #held: Letter[] | undefined = [];

  constructor({ random, cluster }: Mix, controls: Controls) {
    this.#controls = controls;
    this.#node = random.pick(cluster.tags);
    this.#holdMs = random.pick([20, 45, 90]);
  }

  holds(letter: Letter): boolean {
    // A node's messages at its start have nothing to do with requests.
    if (!this.#held || letter.flight.to !== this.#node || this.#controls.clients.counts.request === 0) return false;
    if (this.#held.push(letter) === 1) this.#controls.at(letter.sentAt + this.#holdMs, () => this.#break());
    return true;
  }

  #break(): void {
    for (const letter of this.#held!.toReversed())
      this.#controls.decide({ kind: 'release', message: letter.name }, letter);
    this.#held = undefined;
  }
}
