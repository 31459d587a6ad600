/** The network of one execution. It carries out the fates that an adversary gives, and keeps the kata's promises. */
import { range } from '#content/families/cluster/world/quiet-world.ts';
import { calmDelayMsMax } from '#contract/folder/limits.ts';
import type { Letter, Context } from './context.ts';
import { type CutDecision, cutsAs, type Fate, faultOf, type Links } from './script.ts';

export class Mail {
  /** By the id of each one's flight. */
  readonly letters: Letter[] = [];
  /** How many slow messages are still on their way. */
  slow = 0;
  readonly #context: Context;
  readonly #size: number;
  /** By link, which is `from` × size + `to`. */
  readonly #cutUntil: number[];
  /** Each link's latest arrival. Null if the kata lets messages overtake each other. */
  readonly #lastArrival: number[] | null;
  readonly #resumesAt: readonly number[];

  /** `resumesAt` is by node: see `Outages`. */
  constructor(context: Context, resumesAt: readonly number[]) {
    this.#context = context;
    this.#size = context.cluster.ids.length;
    this.#cutUntil = range(this.#size ** 2).fill(0);
    this.#lastArrival = context.kata.description.faults.includes('reordering') ? null : this.#cutUntil.slice();
    this.#resumesAt = resumesAt;
  }

  isCut({ flight }: Letter): boolean {
    return this.#context.world.now < this.#cutUntil[flight.from * this.#size + flight.to]!;
  }

  post(letter: Letter, fate: Fate | 'cut'): void {
    const { world, faults, kata } = this.#context;
    letter.fate = fate;
    if (typeof fate === 'number') this.#deliver(letter, this.#inOrder(letter, world.now + fate), letter.order);
    else if (fate !== 'cut') faults.note(faultOf(fate, kata.description.faults)!, world.now + calmDelayMsMax);
    if (fate === 'slow') this.slow++;
  }

  /** Lets a slow message arrive now. */
  release(letter: Letter): boolean {
    if (letter.fate !== 'slow' || letter.arrivals.length > 0) return false;
    this.slow--;
    this.#deliver(letter, this.#context.world.now);
    this.#context.faults.note('reordering', letter.arrivals[0]!);
    return true;
  }

  releaseAll(): void {
    for (const letter of this.letters) if (this.slow > 0) this.release(letter);
  }

  /** Lets a message that has arrived do so again. */
  repeat(letter: Letter): boolean {
    const { world, faults } = this.#context;
    if (!(letter.arrivals[0]! < world.now) || this.isCut(letter)) return false;
    this.#deliver(letter, world.now);
    faults.note('duplicates', world.now);
    return true;
  }

  /** Whether a copy is still on its way, or waits for a paused node. */
  isUnderWay({ flight, fate, arrivals, received }: Letter): boolean {
    if (arrivals.length === 0) return fate === 'slow';
    const { now } = this.#context.world;
    return received < arrivals.length && now <= Math.max(arrivals.at(-1)!, this.#resumesAt[flight.to]!);
  }

  cut(decision: CutDecision): void {
    const { world, faults, kata } = this.#context;
    const until = world.now + decision.ms;
    for (const [from, to] of linksOf(decision)) {
      const link = from * this.#size + to;
      this.#cutUntil[link] = Math.max(this.#cutUntil[link]!, until);
    }
    faults.note(cutsAs(kata.description.faults), until + calmDelayMsMax);
  }

  /** Ends the cuts of these links now. */
  heal(links: Links): void {
    this.cut({ kind: 'cut', ...links, ms: 0 });
    for (const [from, to] of linksOf(links)) this.#cutUntil[from * this.#size + to] = this.#context.world.now;
  }

  /** Cuts these links until they are healed. */
  cutOpenEnded(links: Links): void {
    this.cut({ kind: 'cut', ...links, ms: 0 });
    for (const [from, to] of linksOf(links)) this.#cutUntil[from * this.#size + to] = Infinity;
  }

  #inOrder({ flight: { from, to } }: Letter, due: number): number {
    const last = this.#lastArrival;
    if (last === null) return due;
    const link = from * this.#size + to;
    const at = Math.max(due, last[link]!);
    // At the very end of a pause, it would overtake the messages that have waited.
    return (last[link] = at === this.#resumesAt[to] ? at + 1 : at);
  }

  /** A message waits for a node that has yet to start for the first time. */
  #deliver(letter: Letter, due: number, order?: number): void {
    const { world, cluster } = this.#context;
    const at = Math.max(due, cluster.startsAt[letter.flight.to]!);
    // `push` would reserve room for 17.
    letter.arrivals = letter.arrivals.length === 0 ? [at] : [...letter.arrivals, at];
    world.arrive(letter.flight, at, order);
  }
}

/** A node can always reach itself. */
export const linksOf = ({ from, to, isMutual }: Links): (readonly [from: number, to: number])[] =>
  from
    .flatMap((one) => to.filter((other) => other !== one).map((other) => [one, other] as const))
    .flatMap(([one, other]) => (isMutual ? [[one, other] as const, [other, one] as const] : [[one, other] as const]));
