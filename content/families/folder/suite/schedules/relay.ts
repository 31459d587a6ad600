/**
 * The adversary of a relay race, for requests that take no reply. A request's news passes along a line of nodes, each of
 * which reaches only the next and then crashes. The last one is cut off for a while, and must then tell the rest.
 */
import type { Adversary, Controls } from '../play/adversary.ts';
import type { Kata, Letter, Turn } from '../play/scene.ts';
import { type Cluster, type Fate, usualDelayMs } from '../play/script.ts';
import { type Mix, planFor, type Workload } from './mix.ts';

/** A program that passes the news on more slowly than this is left alone. */
const patienceMs = 1_500;

export class Relay implements Adversary {
  readonly cluster: Cluster;
  readonly endAt = null;
  readonly isPatient: boolean;
  readonly #mix: Mix;
  readonly #workload: Workload;
  /** The nodes that have yet to pass the news on, and then its heir. */
  #line: number[] = [];
  /** Whether the first node makes a request before the race, of which nobody hears. */
  readonly #hasFalseStart: boolean;
  #made = 0;
  #isOver = false;
  #controls!: Controls;

  constructor({ author }: Kata, mix: Mix) {
    this.#mix = mix;
    this.#hasFalseStart = mix.random.chance(0.1);
    this.#workload = planFor(mix, author, this.#hasFalseStart ? 4 : mix.random.between(1, 3));
    this.cluster = { ...mix.cluster, namesNodes: this.#workload.namesNodes };
    this.isPatient = mix.isPatient;
  }

  begin(controls: Controls): void {
    const { random, faults } = this.#mix;
    this.#controls = controls;
    const first = this.#workload.targets[0]!;
    const others = this.cluster.tags.filter((node) => node !== first);
    const hops = random.between(1, Math.max(1, others.length - 1));
    const line = [first];
    while (line.length <= (faults.has('restarts') ? hops : Math.min(hops, controls.outages.spare)) && others.length > 0)
      line.push(others.splice(random.below(others.length), 1)[0]!);
    const startAt = Math.max(...this.cluster.startsAt) + usualDelayMs;
    if (this.#hasFalseStart)
      controls.at(startAt - 2, () => {
        controls.decide({ kind: 'cut', from: [first], to: this.cluster.tags, isMutual: false, ms: 1 });
        this.#request(first);
      });
    controls.at(startAt, () => {
      this.#line = line;
      // The heir sends in the very event that brings it the news, so its cut must begin before.
      const ms = random.pick([0, 0, 100, 500, 1_500, 5_000]);
      if (ms > 0) controls.decide({ kind: 'cut', from: line.slice(-1), to: this.cluster.tags, isMutual: false, ms });
      this.#request(first);
    });
    controls.at(startAt + (line.length > 1 ? patienceMs : 1), () => this.#finish());
  }

  fateOf({ flight: { from, to } }: Letter): Fate {
    const place = this.#line.indexOf(from);
    const isDoomed = place >= 0 && place < this.#line.length - 1;
    return isDoomed && to !== from && to !== this.#line[place + 1] ? 'lost' : usualDelayMs;
  }

  trap(): undefined {
    return undefined;
  }

  after({ node, received, at }: Turn): void {
    const { random, faults } = this.#mix;
    const controls = this.#controls;
    const [runner, next] = this.#line;
    if (received === null || received.from !== runner || node !== next) return;
    this.#line.shift();
    const isForGood = faults.has('crashes') && (!faults.has('restarts') || random.chance(0.5));
    const downMs = isForGood ? Infinity : random.pick([1, 50, 1_000]);
    controls.at(at, () => void controls.decide({ kind: 'crash', node: runner, downMs }));
    if (this.#line.length === 1) controls.at(at + 2, () => this.#finish());
  }

  #request(wanted: number): void {
    const nth = this.#made++;
    const { requests, pinned, targets, ids } = this.#workload;
    const node = pinned.includes(nth) ? targets[nth]! : wanted;
    this.#controls.decide({ kind: 'request', node, name: nth, id: ids[nth]!, ...requests[nth]! });
  }

  /** The other requests follow, and may depend on the first. */
  #finish(): void {
    if (this.#isOver) return;
    this.#isOver = true;
    const { random, cluster } = this.#mix;
    const controls = this.#controls;
    const heir = this.#line.at(-1)!;
    const left = this.#workload.requests.length - this.#made;
    this.#line = [];
    for (let ms = 1; ms <= left; ms++)
      controls.at(controls.world.now + ms, () => this.#request(random.chance(0.5) ? heir : random.pick(cluster.tags)));
    controls.at(controls.world.now + left + 1, () => controls.finish());
  }
}
