/** Writes a fixed schedule as a story, one fault after the other. A kata extends it with the judge's own actions. */
import type { NodeFaultKind } from '#contract/verdict/faults.ts';
import type { LinkFault, WorldFault } from '#grader/sim/world/faults.ts';
import type { Fate, WorldSchedule } from '#grader/sim/world/schedule.ts';
import { quietWorld, range } from './quiet-world.ts';
import { calmMs, type ClusterAction, type ClusterSchedule } from './recording.ts';

/** The time between two steps of a story, in virtual milliseconds. */
const stepMs = 5;

export class Timeline<D, A extends ClusterAction> {
  #now = stepMs;
  protected readonly nodes: number[];
  readonly #delayMs: number;
  readonly #actions: A[] = [];
  readonly #faults: WorldFault[] = [];
  readonly #fates: Fate[] = [];
  #cuts: LinkFault[] = [];
  #standIns: number[] = [];

  constructor(size: number, delayMs: number) {
    this.nodes = range(size);
    this.#delayMs = delayMs;
  }

  /** These nodes run the judge's own code throughout. */
  standIns(...nodes: number[]): this {
    this.#standIns = nodes;
    return this;
  }

  wait(milliseconds: number): this {
    this.#now += milliseconds;
    return this;
  }

  crash(...nodes: number[]): this {
    return this.#strike('crash', nodes);
  }

  restart(...nodes: number[]): this {
    return this.#strike('restart', nodes);
  }

  /** Messages wait for this node until it resumes. */
  pause(node: number): this {
    return this.#strike('pause', [node]);
  }

  resume(node: number): this {
    return this.#strike('resume', [node]);
  }

  /** Separates these nodes from the others, and ends any earlier partition. */
  split(...side: number[]): this {
    return this.#cutOnly((from, to) => side.includes(from) !== side.includes(to));
  }

  /** Loses this node's messages, but not those to it. Ends any earlier partition. */
  mute(node: number): this {
    return this.#cutOnly((from, to) => from === node && to !== node);
  }

  heal(): this {
    return this.split();
  }

  /** A link's first messages arrive once more, as if the story had begun now. */
  repeat(from: number, to: number, messages: number): this {
    for (const nth of range(messages))
      this.#fates.push({ from, to, nth, outcome: this.#delayMs, duplicate: this.#now });
    return this;
  }

  /** These messages of a link, counted from 0, arrive only as if the story had begun now. */
  holdUntilNow(from: number, to: number, messages: readonly number[]): this {
    for (const nth of messages) this.#fates.push({ from, to, nth, outcome: this.#now });
    return this;
  }

  /** Heals the network, and ends in a calm. */
  end(start: Partial<Pick<WorldSchedule<D>, 'ids' | 'disks'>> = {}): ClusterSchedule<D, A> {
    this.heal();
    const story = { faults: this.#faults, fates: this.#fates, calmAt: this.#now, endAt: this.#now + calmMs };
    const world = { ...quietWorld(this.nodes.length, this.#delayMs), ...story, ...start };
    return { world, actions: this.#actions, standIns: this.#standIns };
  }

  protected act(actionAt: (at: number) => A, times = 1, everyMs = stepMs): this {
    for (let left = times; left > 0; left--) {
      this.#actions.push(actionAt(this.#now));
      this.wait(everyMs);
    }
    return this;
  }

  #cutOnly(isCut: (from: number, to: number) => boolean): this {
    const at = this.#now;
    for (const cut of this.#cuts) this.#faults.push({ ...cut, kind: 'heal', at });
    this.#cuts = this.nodes.flatMap((node) =>
      this.nodes.filter((to) => isCut(node, to)).map((to): LinkFault => ({ kind: 'cut', at, node, to })),
    );
    this.#faults.push(...this.#cuts);
    return this;
  }

  #strike(kind: NodeFaultKind, nodes: readonly number[]): this {
    for (const node of nodes) this.#faults.push({ kind, at: this.#now, node });
    return this.wait(stepMs);
  }
}
