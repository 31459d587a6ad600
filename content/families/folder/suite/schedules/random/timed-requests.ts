/** The traffic of random schedules that go by the clock instead of by replies: a scene's requests, or none at all. */
import { refuse } from '../../author/author.ts';
import { readScene } from '../read-scene.ts';
import type { Controls } from '../../play/adversary.ts';
import type { Kata } from '../../play/context.ts';
import type { Cluster } from '../../play/script.ts';
import { type Mix, timeouts } from '../mix.ts';
import { type Faults, type Requests, requestsMax } from './traffic.ts';

abstract class TimedRequests implements Requests {
  abstract readonly cluster: Cluster;
  protected readonly mix: Mix;
  protected controls!: Controls;
  protected faults!: Faults;
  protected isOver = false;

  constructor(mix: Mix) {
    this.mix = mix;
  }

  protected abstract start(at: number): void;

  begin(controls: Controls, faults: Faults): void {
    this.controls = controls;
    this.faults = faults;
    this.start(Math.max(...this.cluster.startsAt) + 10);
  }

  quit(): void {
    if (this.isOver) return;
    this.isOver = true;
    this.faults.calm(() => this.controls.finish());
  }

  /** Runs the task after so many of the program's time-outs. */
  protected later(count: number, task: () => void): void {
    this.controls.at(this.controls.world.now + timeouts(this.controls, count), task);
  }
}

/** A scene as a workload. The judge brings the faults, so the scene's own are left out. */
export class SceneRequests extends TimedRequests {
  readonly cluster: Cluster;
  readonly #requests: ReturnType<typeof readScene>['requests'];

  constructor(mix: Mix, kata: Kata, scene: string) {
    super(mix);
    const source = { seed: mix.random.uint32(), nodes: mix.cluster.ids, scene };
    this.#requests = readScene(kata, source, 'requests').requests;
    if (this.#requests.length > requestsMax)
      refuse(`The scene \`${scene}\` has more than ${requestsMax} requests, which is the limit for a workload.`);
    this.cluster = {
      ...mix.cluster,
      namesNodes: true,
      source: this.#requests.some(({ reacts }) => reacts) ? source : undefined,
    };
  }

  protected start(from: number): void {
    const { controls } = this;
    for (const { at, ...request } of this.#requests)
      controls.at(from + at, () => void (this.isOver || controls.decide(request)));
    // The last requests meet faults too.
    const lingering = this.mix.random.pick([0.1, 0.5, 1.2, 3]);
    controls.at(from + (this.#requests.at(-1)?.at ?? 0), () => this.later(lingering, () => this.quit()));
  }
}

/** In a kata without operations, the nodes act by themselves. Faults come for some of their time-outs. */
export class NoRequests extends TimedRequests {
  readonly cluster: Cluster = { ...this.mix.cluster, namesNodes: false };

  protected start(from: number): void {
    this.controls.at(from, () => this.#stir(this.mix.style === 'tour' ? 0 : this.mix.random.pick([3, 6, 12])));
  }

  #stir(left: number): void {
    if (this.isOver || left === 0) return this.quit();
    this.faults.stir();
    this.later(this.mix.random.pick([0.3, 1, 2]), () => this.#stir(left - 1));
  }
}
