/**
 * The adversary of a long cut, with requests on both sides. It finds programs that answer without a quorum once they have
 * waited, that give up, or that back off without limit.
 *
 * An `isolation` cuts one node off throughout, and gives each request the kata's time to settle, or in one of them as
 * long as the limits allow. A `partition` may take any shape, and waits until the program has done a certain amount of
 * work, however long that takes.
 */
import { range } from '#content/families/cluster/world/quiet-world.ts';
import type { Description } from '#contract/folder/description.ts';
import { stagesFor } from '#contract/folder/stages.ts';
import type { Adversary, Controls } from '../play/adversary.ts';
import type { Kata, Turn } from '../play/context.ts';
import { type Cluster, type Fate, type Links, usualDelayMs } from '../play/script.ts';
import { drawLinks, type Mix } from './mix.ts';
import { type Seeded, usualSizeOf } from './seeded.ts';
import { Workload } from './workload.ts';

/** An isolation's seed chooses the node and the side of the first request. The one after these is the longest. */
const isolations = 6;
/** A script's times end at 1,000 s. Time in which a program does nothing costs nothing. */
const cutMsMax = 900_000;
/** Events, and messages, in one wait. A message into the cut causes no event, and a backlog may grow with each retry. */
const workMax = 3_000;

/** The isolations that every verdict has, if the kata can lose messages. The longest comes last. */
export function longCutsFor(description: Description): Seeded[] {
  const stage = stagesFor(description.faults).findIndex(({ id }) => id === 'loss');
  const size = usualSizeOf(description);
  if (stage < 0 || size < 2) return [];
  return range(isolations + 1).map((seed) => ({ kind: 'seeded', stage, style: 'isolation', size, seed }));
}

/** A wait ends at a time, at so many messages, or once `isOver` says so. */
interface Wait {
  ms: number;
  messages: number;
  isOver: () => boolean;
}

export class LongCut implements Adversary {
  readonly cluster: Cluster;
  readonly endAt = null;
  readonly isPatient: boolean;
  readonly #mix: Mix;
  readonly #workload: Workload;
  #controls!: Controls;
  #steps!: Iterator<Wait, void>;
  #wait: Wait | undefined;
  /** An event's index. */
  #waitsSince = 0;

  constructor(kata: Kata, mix: Mix) {
    this.#mix = mix;
    this.#workload = new Workload(mix, kata, 10);
    this.cluster = this.#workload.cluster;
    this.isPatient = mix.isPatient;
  }

  begin(controls: Controls): void {
    this.#controls = controls;
    this.#steps = this.#mix.style === 'isolation' ? this.#isolation() : this.#partition();
    controls.at(Math.max(...this.cluster.startsAt) + usualDelayMs, () => this.#next());
  }

  fateOf(): Fate {
    return usualDelayMs;
  }

  after({ event, sent }: Turn): void {
    const wait = this.#wait;
    if (!wait) return;
    wait.messages -= sent.length;
    const isSpent = wait.messages <= 0 || event >= this.#waitsSince + workMax || this.#controls.clients.isHalfFull;
    if (!isSpent && !wait.isOver()) return;
    this.#wait = undefined;
    this.#controls.at(0, () => this.#next());
  }

  #next(): void {
    const controls = this.#controls;
    const wait = (this.#wait = this.#steps.next().value ?? undefined);
    this.#waitsSince = controls.clients.event;
    if (wait) controls.at(controls.world.now + wait.ms, () => void (this.#wait === wait && this.#next()));
    else controls.finish();
  }

  *#isolation(): Generator<Wait, void> {
    const { tags, seed } = this.cluster;
    const node = seed % tags.length;
    const links = { from: [node], to: tags.toSpliced(node, 1), isMutual: true };
    const heal = this.#controls.cutUntilHealed(links);
    const ms = seed === isolations ? cutMsMax / 4 : this.#controls.kata.description.settleMs;
    for (const nth of range(4)) yield { ms, messages: workMax, isOver: this.#ask(nth, links, seed % 2) };
    heal();
  }

  *#partition(): Generator<Wait, void> {
    const { random } = this.#mix;
    const controls = this.#controls;
    const links = drawLinks(this.#mix);
    const side = random.below(2);
    const count = random.between(1, 4);
    const messages = random.pick([30, 30, 100, 400]);
    const settling = { ms: controls.kata.description.settleMs, messages: workMax };
    if (random.chance(0.3)) yield { ...settling, isOver: this.#ask(0, links, random.below(2)) };
    // It may begin while the first request is half done.
    let isAnswered = this.#ask(0, links, side);
    yield { ms: random.pick([0, 0.5, 1.5, 2.5, 2.5]) * usualDelayMs, messages: workMax, isOver: () => false };
    const heal = controls.cutUntilHealed(links);
    for (let nth = 1; nth <= count; nth++) {
      // The last wait goes on after a reply, for the sake of programs that are busy without requests.
      yield { ms: cutMsMax / count, messages, isOver: nth < count ? isAnswered : () => false };
      if (nth < count) isAnswered = this.#ask(nth, links, side);
    }
    heal();
    if (controls.clients.open === 0) return;
    // A request that was stuck may take effect a second time as it goes on, which a last query would show.
    yield { ...settling, isOver: () => controls.clients.open === 0 };
    if (controls.clients.open === 0) yield { ...settling, isOver: this.#ask(1, links, side) };
  }

  /** An update on one side is followed by a query on the other, and then the sides swap. Returns a test for its reply. */
  #ask(nth: number, { from, to }: Links, firstSide: number): () => boolean {
    const { clients } = this.#controls;
    const { random, asked } = this.#mix;
    if (this.#workload.left.length === 0) return () => false;
    const side = (firstSide + Math.ceil(nth / 2)) % 2 === 0 || to.length === 0 ? from : to;
    const nodes = side.filter((node) => asked.includes(node));
    const request = this.#workload.takeA(
      nth % 2 === 0 ? 'update' : 'query',
      random.pick(nodes.length > 0 ? nodes : asked),
    );
    this.#controls.decide(request);
    return () => clients.isAnswered(request);
  }
}
