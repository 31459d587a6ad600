/**
 * The adversary of a long cut, with requests on both sides. It finds programs that answer without a quorum once they have
 * waited, that give up, or that back off without limit.
 *
 * An `isolation` cuts one node off throughout, and gives each request the kata's time to settle. A `partition` may take
 * any shape, and waits until the program has done a certain amount of work, however long that takes.
 */
import { range } from '#content/families/cluster/world/quiet-world.ts';
import type { Description } from '#contract/folder/description.ts';
import { stagesFor } from '#contract/folder/stages.ts';
import type { Adversary, Controls } from '../play/adversary.ts';
import type { Entry } from '../play/clients.ts';
import type { Kata, Turn } from '../play/scene.ts';
import { type Cluster, type Fate, type Links, usualDelayMs } from '../play/script.ts';
import type { Mix } from './mix.ts';
import { type Seeded, usualSizeOf } from './seeded.ts';
import { Workload } from './workload.ts';

const isolations = 6;
/** A script's times end at 1,000 s. Time in which a program does nothing costs nothing. */
const cutMsMax = 900_000;
/** An event that sends nothing counts as this much of a message, so that a ticker does not end a wait. */
const eventCost = 0.1;

/** The isolations that every verdict has, if the kata can lose messages. */
export function longCutsFor(description: Description): Seeded[] {
  const stage = stagesFor(description.faults).findIndex(({ id }) => id === 'loss');
  const size = usualSizeOf(description);
  if (stage < 0 || size < 2) return [];
  return range(isolations).map((seed) => ({ kind: 'seeded', stage, style: 'isolation', size, seed }));
}

export class LongCut implements Adversary {
  readonly cluster: Cluster;
  readonly endAt = null;
  readonly isPatient: boolean;
  readonly #mix: Mix;
  readonly #workload: Workload;
  readonly #isIsolation: boolean;
  readonly #sides: [small: number[], large: number[]];
  /** How many requests there are, and how many of them come before the cut. */
  readonly #requests: number;
  readonly #before: number;
  /** How many messages the program may send while a client waits. */
  readonly #messagesMax: number;
  #made = 0;
  /** The request that a client is waiting for, by name, and the program's work since it came. */
  #waiting: { name: number; work: number } | undefined;
  #heal: (() => void) | undefined;
  #controls!: Controls;

  constructor({ author }: Kata, mix: Mix) {
    const { random, cluster } = mix;
    const { tags } = cluster;
    this.#mix = mix;
    this.#isIsolation = mix.style === 'isolation';
    const first = this.#isIsolation ? cluster.seed % tags.length : random.pick(tags);
    const others = tags.filter((node) => node !== first);
    const small = [first];
    while (!this.#isIsolation && small.length < tags.length >> 1 && random.chance(0.4))
      small.push(others.splice(random.below(others.length), 1)[0]!);
    this.#sides = [small, others.length > 0 ? others : small];
    this.#before = this.#isIsolation ? 0 : random.pick([0, 0, 1, 2]);
    this.#requests = this.#isIsolation ? 4 : this.#before + random.pick([1, 2, 2, 4]);
    this.#messagesMax = this.#isIsolation ? Infinity : random.pick([30, 30, 100, 100, 400]);
    this.#workload = new Workload(mix, author, 2 * this.#requests);
    this.cluster = { ...cluster, namesNodes: this.#workload.namesNodes };
    this.isPatient = mix.isPatient;
  }

  begin(controls: Controls): void {
    this.#controls = controls;
    controls.at(Math.max(...this.cluster.startsAt) + usualDelayMs, () => this.#next());
  }

  fateOf(): Fate {
    return usualDelayMs;
  }

  trap(): undefined {
    return undefined;
  }

  after({ sent }: Turn, seen: readonly Entry[]): void {
    const waiting = this.#waiting;
    if (!waiting) return;
    waiting.work += sent.length + eventCost;
    const isAnswered = seen.some(
      ({ witnessed, request }) => witnessed.kind === 'reply' && request!.decision.name === waiting.name,
    );
    if (isAnswered || waiting.work > this.#messagesMax) this.#moveOn();
  }

  #moveOn(): void {
    this.#waiting = undefined;
    this.#controls.at(0, () => this.#next());
  }

  /** An update on one side is followed by a query on the other, and then the sides swap. */
  #next(): void {
    const controls = this.#controls;
    const { random, cluster } = this.#mix;
    const { now } = controls.world;
    if (this.#made === this.#requests) return this.#end();
    const nth = this.#made++ - this.#before;
    if (nth === 0) this.#cutSoon();
    const side = this.#sides[(((nth + 1) >> 1) + (cluster.seed >> 2)) & 1]!;
    const request = this.#workload.takeA(nth % 2 === 1 ? 'query' : 'update', random.pick(side));
    const waiting = (this.#waiting = { name: request.name, work: 0 });
    const isBrief = this.#isIsolation || nth < 0;
    const waitMs = isBrief ? controls.kata.description.settleMs : cutMsMax / this.#requests;
    controls.at(now + waitMs, () => void (this.#waiting === waiting && this.#moveOn()));
    controls.decide(request);
  }

  /** A partition may begin while a request is half done. */
  #cutSoon(): void {
    const controls = this.#controls;
    const hops = this.#isIsolation ? 0 : this.#mix.random.pick([0, 0, 1, 2]);
    const cut = (): void => void (this.#heal ??= controls.cutUntilHealed(this.#links()));
    if (hops === 0) cut();
    else controls.at(controls.world.now + hops * usualDelayMs + usualDelayMs / 2, cut);
  }

  #links(): Links {
    const { random, cluster } = this.#mix;
    const [small, large] = this.#sides;
    const around = { from: small, to: large, isMutual: true };
    if (this.#isIsolation || random.chance(0.5)) return around;
    return random.pick([
      { ...around, isMutual: false },
      { from: large, to: small, isMutual: false },
      { from: cluster.tags, to: cluster.tags, isMutual: false },
    ]);
  }

  #end(): void {
    this.#heal?.();
    this.#heal = () => undefined;
    this.#controls.finish();
  }
}
