/**
 * A world that records which part of the program did what, to find the line that broke a rule. It records a call only
 * after reading its message or state, so that nodes run with the same stack as usual.
 */
import type { Origins } from '#contract/judge/judge-session.ts';
import { dueAt } from './clock.ts';
import type { Observer, Protocol } from './schedule.ts';
import type { Slot, Timer } from './slot.ts';
import { World } from './world.ts';

interface Due {
  at: number;
  timer: Timer;
}

/** How many of a node's next timers are tracked. A longer list would not help a learner who leaks more. */
const timersTracked = 200;
/** Timers that are shown at once. */
const timersShown = 10;
/** How many of a life's timers get a line. Each keeps a stack in memory. */
const timersLocated = 2_000;

/**
 * Records the call behind each message and saved state, the call that set or cleared each timer and, under the current
 * step, the function that a timer called. Knows when each node's timers are due, too.
 */
export class WatchedWorld<M, D> extends World<M, D> {
  readonly #origins: Origins;
  /** Each node's timers, including some that have since died. */
  readonly #timers: Due[][] = [];

  constructor(protocol: Protocol<M, D>, observer: Observer<M, D>, origins: Origins) {
    super(protocol, observer);
    this.#origins = origins;
  }

  override send(slot: Slot<M, D>, to: number, message: M): void {
    const nth = this.step.sent.length;
    super.send(slot, to, message);
    // A node that has crashed in this step sends nothing.
    const flight = this.step.sent[nth];
    if (flight !== undefined) this.#origins.set(flight, new this.realm.Error());
  }

  override save(slot: Slot<M, D>, state: D): void {
    super.save(slot, state);
    this.#origins.set(state as object, new this.realm.Error());
  }

  override setTimer(slot: Slot<M, D>, milliseconds: number, callback: () => unknown): number {
    const number = super.setTimer(slot, milliseconds, callback);
    const timer = slot.timers[number - 1] as Timer;
    (this.#timers[slot.index] ??= []).push({ at: dueAt(slot, this.now, milliseconds), timer });
    if (number <= timersLocated) this.#origins.set(timer, new this.realm.Error());
    return number;
  }

  override clearTimer(timer: Timer): void {
    super.clearTimer(timer);
    if (this.#origins.has(timer)) this.#origins.set(timer, new this.realm.Error());
  }

  protected override firing(callback: () => unknown): void {
    super.firing(callback);
    this.#origins.set(this.step, callback);
  }

  /** When a node's timers are due, in virtual milliseconds, the next one first. */
  timersOf(node: number): number[] {
    const { life, up } = this.slots[node] as Slot<M, D>;
    const live = (this.#timers[node] ?? []).filter(({ timer }) => up && timer.live && timer.life === life);
    live.sort((a, b) => a.at - b.at);
    this.#timers[node] = live.slice(0, timersTracked);
    return live.slice(0, timersShown).map(({ at }) => at);
  }
}
