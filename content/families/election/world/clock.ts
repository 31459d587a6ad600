/** A schedule's own time. It falls behind the world's while the schedule waits for the program. */
import type { World } from '#grader/sim/service/world.ts';
import type { ElectionTypes } from './coordination.ts';
import { limits } from './limits.ts';
import type { Nodes } from './nodes.ts';

export class Clock {
  readonly #world: World<ElectionTypes>;
  #behindMs = 0;

  constructor(world: World<ElectionTypes>) {
    this.#world = world;
  }

  get now(): number {
    return this.#world.now - this.#behindMs;
  }

  /** Calls back once, when this clock first shows `time`. */
  at(time: number, callback: () => void): void {
    this.#world.at(time + this.#behindMs, () => (this.now < time ? this.at(time, callback) : callback()));
  }

  setBackTo(time: number): void {
    this.#behindMs = this.#world.now - time;
  }
}

/** Most programs have a leader by then, and few faults come sooner. */
const ledAt = 700;
const lookEveryMs = 100;

/** Holds the clock until a node leads or a fault strikes, but no longer than the contract gives a first leader. */
export function waitForALeader(world: World<ElectionTypes>, clock: Clock, nodes: Nodes, ttlMs: number): void {
  const look = (): void => {
    if (nodes.find('leader') || world.history.outages.length > 0 || world.now > ttlMs + limits.recoverPlusMs) return;
    clock.setBackTo(ledAt - lookEveryMs);
    clock.at(ledAt, look);
  };
  clock.at(ledAt, look);
}
