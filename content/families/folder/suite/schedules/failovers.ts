/**
 * The adversary of failovers, for katas with groups. One group may watch another, and replace a node after some missed
 * heartbeats. So one outage follows another, each about as long as that may take, while clients keep asking.
 */
import { calmDelayMsMax } from '#contract/folder/limits.ts';
import type { Adversary, Controls } from '../play/adversary.ts';
import type { Kata, Letter, Turn } from '../play/context.ts';
import { type Cluster, type Fate, type Links, usualDelayMs } from '../play/script.ts';
import { type Mix, timeouts } from './mix.ts';
import { Workload } from './workload.ts';

const requestsMax = 40;
/** A program that is busier has had enough. */
const eventsMax = 4_000;

export class Failovers implements Adversary {
  readonly cluster: Cluster;
  readonly endAt = null;
  readonly isPatient: boolean;
  readonly #mix: Mix;
  readonly #workload: Workload;
  /** A guess at how many of its time-outs the program takes to replace a node. */
  readonly #failover: number;
  /** The chance that a message arrives only after a failover or two. */
  readonly #straggling: number;
  /** The chance that an old message comes again after a request. */
  readonly #repeating: number;
  /** The ids of the messages that follow from requests. */
  readonly #work = new Set<number>();
  #controls!: Controls;
  #outagesLeft: number;
  #isOver = false;

  constructor(kata: Kata, mix: Mix) {
    const { random, faults } = mix;
    this.#mix = mix;
    this.#workload = new Workload(mix, kata, requestsMax);
    this.cluster = this.#workload.cluster;
    this.isPatient = mix.isPatient;
    this.#failover = random.pick([2, 4, 7, 7, 12]);
    this.#straggling = faults.has('reordering') ? random.pick([0, 0.1, 0.3]) : 0;
    this.#repeating = faults.has('duplicates') ? random.pick([0, 0.05, 0.3]) : 0;
    this.#outagesLeft = random.between(3, 9);
  }

  begin(controls: Controls): void {
    this.#controls = controls;
    controls.at(Math.max(...this.cluster.startsAt) + usualDelayMs, () => {
      this.#after(0.3, () => this.#nextOutage());
      this.#ask();
    });
  }

  fateOf(letter: Letter): Fate {
    const { random } = this.#mix;
    if (!random.chance(this.#straggling)) return usualDelayMs;
    const controls = this.#controls;
    const at = letter.sentAt + calmDelayMsMax + this.#lengthMs(3 * random.fraction());
    controls.at(at, () => void controls.decide({ kind: 'release', message: letter.name }, letter));
    return 'slow';
  }

  mayRepeat(): boolean {
    return this.#repeating > 0;
  }

  after({ event, kind, received, sent }: Turn): void {
    const { mail, clients } = this.#controls;
    if (this.#repeating > 0 && (kind === 'local' || (received && this.#work.has(received.id))))
      for (const { id } of sent) this.#work.add(id);
    if (Math.max(event, mail.letters.length) > eventsMax || clients.isHalfFull) this.#end();
  }

  /** An old message of one view may pass for a new one in another. Heartbeats would drown those that matter. */
  #repeatOldWork(): void {
    const controls = this.#controls;
    for (const id of this.#work) {
      const letter = controls.mail.letters[id]!;
      if (this.#mix.random.chance(this.#repeating)) controls.decide({ kind: 'repeat', message: letter.name }, letter);
    }
  }

  #ask(): void {
    const { random, asked } = this.#mix;
    if (this.#repeating > 0) this.#after(0.1 * random.fraction(), () => this.#repeatOldWork());
    if (this.#workload.left.length === 0) return;
    this.#controls.decide(this.#workload.take(random.pick(asked)));
    this.#after(0.4 * random.fraction(), () => this.#ask());
  }

  /** An outage begins while an update is half done, and leaves it to be retried with the successor. */
  #nextOutage(): void {
    if (this.#outagesLeft-- === 0) return this.#end();
    const { random, asked } = this.#mix;
    const controls = this.#controls;
    if (this.#workload.left.length > 0) controls.decide(this.#workload.takeA('update', random.pick(asked)));
    const at = controls.world.now + random.pick([0.5, 1.5, 1.5, 2.5, 3.5]) * usualDelayMs;
    controls.at(at, () => void (this.#isOver || this.#beginOutage()));
  }

  #beginOutage(): void {
    const { random, faults } = this.#mix;
    const controls = this.#controls;
    const node =
      random.pick(this.cluster.tags.filter((one) => controls.outages.mayCrash(one) || random.chance(0.2))) ?? 0;
    const ms = this.#lengthMs(random.pick([1, 1.5, 2.5]));
    if (faults.has('restarts') && random.chance(0.15))
      controls.decide({ kind: 'crash', node, downMs: random.pick([1, ms]) });
    else if (faults.has('crashes') && random.chance(0.15)) controls.decide({ kind: 'crash', node, downMs: Infinity });
    else if (faults.has('pauses') && random.chance(0.15)) controls.decide({ kind: 'pause', node, ms });
    else controls.decide({ kind: 'cut', ...this.#linksAt(node), ms });
    this.#after(random.pick([0.1, 0.5, 1, 1, 1.5]), () => this.#nextOutage());
  }

  /** A node that keeps some of its links may go on serving after it has been replaced. */
  #linksAt(node: number): Links {
    const { random } = this.#mix;
    const others = this.cluster.tags.filter((one) => one !== node);
    const some = random.chance(0.3) ? others : others.filter(() => random.chance(0.5));
    return { from: [node], to: some.length > 0 ? some : others, isMutual: random.chance(0.8) };
  }

  #lengthMs(failovers: number): number {
    return Math.ceil(failovers * timeouts(this.#controls, this.#failover)) + 1;
  }

  #after(failovers: number, task: () => void): void {
    this.#controls.at(this.#controls.world.now + this.#lengthMs(failovers), () => void (this.#isOver || task()));
  }

  #end(): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#controls.at(0, () => this.#controls.finish());
  }
}
