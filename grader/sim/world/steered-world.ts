/** A world that follows its schedule until the observer stops it. From then on, its caller picks each event. */
import { dueAt } from './clock.ts';
import type { Call, Ending, Flight } from './schedule.ts';
import type { Item, Slot, Timer } from './slot.ts';
import { World } from './world.ts';

type Taken = Generator<void, Ending | null>;

/** It serves one execution. */
export class SteeredWorld<M, D> extends World<M, D> {
  /** Each node's timers, including some that have since died. */
  readonly #timers: { at: number; timer: Timer }[][] = [];

  override setTimer(slot: Slot<M, D>, milliseconds: number, callback: () => unknown): number {
    const number = super.setTimer(slot, milliseconds, callback);
    (this.#timers[slot.index] ??= []).push({
      at: dueAt(slot, this.now, milliseconds),
      timer: slot.timers[number - 1]!,
    });
    return number;
  }

  /** Ends the schedule and every pause. Returns the messages in flight, oldest first and once per copy. */
  handOver(): Flight<M, D>[] {
    for (const slot of this.slots) slot.paused = false;
    return [...this.#drain(), ...this.slots.flatMap(({ backlog }) => backlog.splice(0))]
      .filter((item) => item.what === 'deliver')
      .sort((a, b) => a.id - b.id);
  }

  hasTimer(node: number): boolean {
    return this.#timersOf(node).length > 0;
  }

  /**
   * Fires the node's next timer, which must exist. The clock jumps to it, because a timer may be late but never early:
   * to the other nodes, this is a pause.
   */
  fire(node: number): Taken {
    const { at, timer } = this.#timersOf(node).reduce((first, one) => (one.at < first.at ? one : first));
    this.now = Math.max(this.now, at);
    return this.#taking(timer);
  }

  deliver(flight: Flight<M, D>): Taken {
    return this.#taking(flight);
  }

  call(call: Call): Taken {
    return this.#taking(call);
  }

  strike(kind: 'crash' | 'restart', node: number): Taken {
    const at = this.now;
    return this.#taking({ what: 'fault', at, index: 0, fault: { kind, at, node } });
  }

  /** Runs an event out of turn, once the observer has stopped `executing`. */
  *#taking(item: Item<M, D>): Taken {
    const ending = this.take(item);
    if (!this.returned) return ending;
    yield;
    this.returned = false;
    return this.settle();
  }

  /** Removes and returns everything in the queue. */
  #drain(): Item<M, D>[] {
    const items: Item<M, D>[] = [];
    while (this.queue.nextAt() !== Infinity) items.push(this.queue.pop() as Item<M, D>);
    return items;
  }

  #timersOf(node: number): { at: number; timer: Timer }[] {
    const { life } = this.slots[node]!;
    return (this.#timers[node] = (this.#timers[node] ?? []).filter(({ timer }) => timer.live && timer.life === life));
  }
}
