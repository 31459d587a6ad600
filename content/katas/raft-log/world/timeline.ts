import { Timeline } from '#content/families/cluster/world/timeline.ts';
import type { Persistent } from '../api.d.ts';
import { type Action, delayMs, tickMs } from './schedule.ts';

/** Writes a fixed schedule. Proposals and ticks go to the node that was elected last, unless they name another. */
export class LogTimeline extends Timeline<Persistent, Action> {
  #leader = 0;

  constructor(size: number) {
    super(size, delayMs);
  }

  /** Any node that it can reach may vote for it. */
  elect(leader: number): this {
    this.#leader = leader;
    return this.act((at) => ({ kind: 'elect', at, nodes: [leader, ...this.nodes.toSpliced(leader, 1)] }));
  }

  propose(times = 1, how: { again?: true } = {}): this {
    return this.act((at) => ({ kind: 'propose', at, nodes: [this.#leader], ...how }), times);
  }

  tick(times = 1, { node = this.#leader, ...how }: { node?: number; back?: number; most?: number } = {}): this {
    return this.act((at) => ({ kind: 'tick', at, nodes: [node], ...how }), times, tickMs);
  }
}

/** A cluster whose node 0 has just won term 1. */
export const led = (size: number): LogTimeline => new LogTimeline(size).elect(0);
