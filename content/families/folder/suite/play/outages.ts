/** The crashes and pauses of one execution. Each ends by itself, and no more nodes stay down than the kata allows. */
import { type Group, groupsIn } from '../author/groups.ts';
import type { Context } from './context.ts';
import { crashAs, type DownMs } from './script.ts';

export class Outages {
  readonly #context: Context;
  /** By node: the crash that is under way. */
  readonly #downMs: (DownMs | undefined)[] = [];
  /** By node: when its latest pause ends. */
  readonly resumesAt: number[];
  /** By node. A group's `spare` counts down. */
  readonly #groups: Group[];

  constructor(context: Context) {
    this.#context = context;
    this.resumesAt = context.cluster.ids.map(() => -1);
    const groups = groupsIn(context.kata.description, context.cluster.ids.length);
    this.#groups = groups.flatMap((group) => group.nodes.map(() => group));
  }

  /** How many more nodes may crash for good. */
  get spare(): number {
    return [...new Set(this.#groups)].reduce((sum, { spare }) => sum + spare, 0);
  }

  mayCrash(node: number): boolean {
    return this.#groups[node]!.mayCrash;
  }

  mayStayDown(node: number): boolean {
    return this.#groups[node]!.spare > 0;
  }

  isGone(node: number): boolean {
    return this.#downMs[node] === Infinity;
  }

  /** Whether the node can take a request. */
  isRunning(node: number): boolean {
    const { up, paused } = this.#context.world.slots[node]!;
    return up && !paused;
  }

  /** Returns whether the node may crash now. If so, the caller must crash it. */
  admit(node: number, downMs: DownMs): boolean {
    if (!this.#context.world.slots[node]!.up || this.#downMs[node] !== undefined) return false;
    if (downMs === Infinity ? !this.mayStayDown(node) : !this.mayCrash(node)) return false;
    if (downMs === Infinity) this.#groups[node]!.spare--;
    this.#downMs[node] = downMs;
    const { faults, world } = this.#context;
    faults.note(crashAs(downMs), world.now + (downMs === Infinity ? 0 : downMs));
    return true;
  }

  crash(node: number, downMs: DownMs): boolean {
    const { world } = this.#context;
    if (!this.admit(node, downMs)) return false;
    world.inject({ kind: 'crash', at: world.now, node });
    return true;
  }

  pause(node: number, ms: number): boolean {
    const { world, faults } = this.#context;
    if (!this.isRunning(node) || world.now <= this.resumesAt[node]!) return false;
    this.resumesAt[node] = world.now + ms;
    world.inject({ kind: 'pause', at: world.now, node });
    world.inject({ kind: 'resume', at: world.now + ms, node });
    faults.note('pauses', world.now + ms);
    return true;
  }

  /** The node has crashed. */
  wentDown(node: number): void {
    const { world } = this.#context;
    if (!this.isGone(node)) world.inject({ kind: 'restart', at: world.now + this.#downMs[node]!, node });
  }

  cameBack(node: number): void {
    this.#downMs[node] = undefined;
  }
}
