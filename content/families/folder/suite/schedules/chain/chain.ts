/**
 * The adversary of a chain: one request after the other, each within a bare majority of its own. Some get stuck half
 * done, and may go on much later. Chance alone seldom keeps this up for the four or five requests that the subtler
 * mistakes need, so a chain strings plots together.
 */
import { range } from '#content/families/cluster/world/quiet-world.ts';
import type { Random } from '#grader/sim/random.ts';
import type { Asked } from '../../author/signatures.ts';
import type { Adversary, Controls } from '../../play/adversary.ts';
import type { Entry } from '../../play/clients.ts';
import type { Action, Kata, Letter, Turn } from '../../play/scene.ts';
import type { Cluster, DownMs, Fate } from '../../play/script.ts';
import { type Mix, planFor, type Workload } from '../mix.ts';
import { weighted } from '../weighted.ts';
import { type Circle, Circles } from './circle.ts';
import { Courier } from './courier.ts';
import { Link } from './link.ts';
import { type Cast, type Plot, plots, stuckMs, type Wish } from './plots.ts';

/** How long the chain waits for a reply. */
const patienceMs = 150;
/** No plot begins after this many requests, and the suite plans enough for the last one to end. */
const requestsMin = 13;
const requestsPlanned = 22;

const isQuery = ({ operation: { reply } }: Asked): boolean =>
  reply !== undefined && reply.scalar !== 'null' && reply.scalar !== 'boolean';

const isYesOrNo = ({ operation }: Asked): boolean => operation.reply?.scalar === 'boolean';

export class Chain implements Adversary, Cast {
  readonly cluster: Cluster;
  readonly endAt = null;
  readonly isPatient = false;
  readonly random: Random;
  readonly mayRestart: boolean;
  readonly #mix: Mix;
  readonly #circles: Circles;
  readonly #workload: Workload;
  /** The places in the workload that are left. */
  readonly #unused = range(requestsPlanned);
  readonly #restartChance: number;
  readonly #story = this.#plots();
  /** The present plot's requests that may be stuck. */
  readonly #snagged: Link[] = [];
  #lastKey: unknown;
  #controls!: Controls;
  #courier!: Courier;

  constructor({ author }: Kata, mix: Mix) {
    this.#mix = mix;
    this.random = mix.random;
    this.mayRestart = mix.faults.has('restarts');
    this.#circles = new Circles(mix.random, mix.cluster.ids.length);
    this.#workload = planFor(mix, author, requestsPlanned);
    this.cluster = { ...mix.cluster, namesNodes: this.#workload.namesNodes };
    this.#restartChance = this.mayRestart ? mix.random.pick([0.1, 0.4, 0.8]) : 0;
  }

  begin(controls: Controls): void {
    this.#controls = controls;
    this.#courier = new Courier(this.#mix, controls, this.#circles);
    controls.at(Math.max(...this.cluster.startsAt) + 5, this.#goOn);
  }

  fateOf(letter: Letter): Fate {
    return this.#courier.fateOf(letter);
  }

  mayRepeat(): boolean {
    return this.#mix.faults.has('duplicates');
  }

  trap(_event: number, done: readonly Action[], next: Action): DownMs | undefined {
    if (next !== 'save' || done.length === 0 || !this.mayRestart) return undefined;
    return this.random.chance(this.#courier.current?.isStuck ? 0.8 : 0.25) ? 1 : undefined;
  }

  after({ kind, node }: Turn, seen: readonly Entry[]): void {
    this.#courier.noteEvent();
    const link = this.#courier.current;
    if (!link) return;
    if (node === link.node && seen.at(-1)?.witnessed.kind === 'reply') {
      link.isAnswered = true;
      this.#courier.answered[node] = link;
    }
    if (link.isAnswered) this.#end(link, 1);
    else if (link.isStuck || (kind === 'crash' && node === link.node)) this.#end(link, stuckMs);
  }

  readonly query = (wish: Wish = {}): Plot<Link> => this.#request(true, wish);
  readonly update = (wish: Wish = {}): Plot<Link> => this.#request(false, wish);

  *perhapsRestart(among: Circle): Plot {
    if (!this.random.chance(this.#restartChance)) return;
    for (const node of this.random.chance(0.25) ? this.cluster.tags : [this.#circles.pick(among)]) this.restart(node);
    yield 2;
  }

  restart(node: number): void {
    this.#controls.decide({ kind: 'crash', node, downMs: 1 });
  }

  resume(link: Link): void {
    this.#courier.resume(link);
  }

  echo(link: Link): void {
    this.#courier.again(link.answers);
  }

  isAlive({ node, life }: Link): boolean {
    return this.#controls.world.slots[node]!.life === life;
  }

  *#plots(): Plot {
    const isTidy = this.random.chance(0.85);
    while (requestsPlanned - this.#unused.length < requestsMin) {
      if (isTidy) yield* this.#tidy();
      yield* weighted(this.random, plots)(this);
    }
    if (this.random.chance(0.08)) this.#controls.finish();
    else this.#controls.abandon();
  }

  /** Lets stuck requests finish. In a program that takes one at a time, they would block the next plot. */
  *#tidy(): Plot {
    const stuck = this.#snagged.splice(0).filter((link) => link.isStuck && !link.isAnswered && this.isAlive(link));
    for (const link of stuck) this.resume(link);
    if (stuck.length > 0) yield 2 * stuckMs;
  }

  /** Plays the story up to its next wait. A request's end calls this again. */
  readonly #goOn = (): void => {
    const { value: wait } = this.#story.next();
    if (typeof wait === 'number') this.#controls.at(this.#controls.world.now + wait, this.#goOn);
  };

  #end(link: Link, waitMs: number): void {
    if (link.isOver) return;
    link.isOver = true;
    this.#controls.at(this.#controls.world.now + waitMs, this.#goOn);
  }

  /** The next request of that sort. One with the same first argument as the last comes first, as that may be a key. */
  #take(wantsQuery: boolean): number {
    const { requests } = this.#workload;
    // A yes or no tells something too, so it sometimes stands in for a query.
    const takesYesOrNo = wantsQuery && this.random.chance(0.3);
    const fits = (nth: number): boolean =>
      isQuery(requests[nth]!) === wantsQuery || (takesYesOrNo && isYesOrNo(requests[nth]!));
    const alike = this.#unused.findIndex((nth) => requests[nth]!.given[0] === this.#lastKey && fits(nth));
    const nth = this.#unused.splice(alike >= 0 ? alike : Math.max(0, this.#unused.findIndex(fits)), 1)[0]!;
    this.#lastKey = requests[nth]!.given[0];
    return nth;
  }

  *#request(wantsQuery: boolean, { node: wanted, meets = 0, among = meets, snag, isOpen, roams }: Wish): Plot<Link> {
    const controls = this.#controls;
    const { requests, pinned, targets, ids } = this.#workload;
    const nth = this.#take(wantsQuery);
    const { operation, given } = requests[nth]!;
    const node = pinned.includes(nth) ? targets[nth]! : (wanted ?? this.#circles.pick(among));
    const link = new Link(node, wantsQuery, controls.world.slots[node]!.life);
    link.circle = isOpen ? ~0 : this.#circles.majorityFor(node, meets);
    link.snag = snag;
    if (snag) this.#snagged.push(link);
    link.meets = meets;
    link.roams = roams ?? this.random.chance(0.08);
    this.#courier.current = link;
    const isMade = controls.decide({ kind: 'request', node, name: nth, id: ids[nth]!, operation, given });
    controls.at(controls.world.now + (isMade && operation.reply ? patienceMs : stuckMs), () => this.#end(link, 1));
    yield link;
    return link;
  }
}
