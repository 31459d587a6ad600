/**
 * Names each event after its cause, and each message after the event that sent it. A name thus survives changes to
 * everything that did not lead to it. Two things share a name once in a billion pairs, and then merely share a fate.
 */
import { draw } from '#grader/sim/world/draw.ts';
import type { Timer } from '#grader/sim/world/slot.ts';

export const nameMax = 2 ** 30;

const derived = (cause: number, what: number, nth: number): number => Math.floor(draw(cause, what, nth) * nameMax);

const kinds = { start: 1, request: 2, receive: 3, timer: 4, send: 100 } as const;

export class Names {
  /** By event: its name, and how many of the timers that it set have fired. */
  readonly #events: number[] = [];
  readonly #fired: number[] = [];
  /** By a receiver's tag: the last event that sent to it, and how many messages. */
  readonly #lastSender: number[] = [];
  readonly #sent: number[] = [];

  /** The running event's. */
  get current(): number {
    return this.#events[this.#events.length - 1]!;
  }

  start(tag: number, life: number): void {
    this.#begin(derived(tag, kinds.start, life));
  }

  request(name: number): void {
    this.#begin(derived(name, kinds.request, 0));
  }

  receive(message: number, copy: number): void {
    this.#begin(derived(message, kinds.receive, copy));
  }

  timer({ setIn }: Timer): void {
    this.#begin(derived(this.#events[setIn]!, kinds.timer, this.#fired[setIn]!++));
  }

  /** An event in which none of the node's code runs. */
  fault(): void {
    this.#begin(0);
  }

  /** Names the running event's next message. */
  message(tag: number): number {
    if (this.#lastSender[tag] !== this.#events.length) this.#sent[tag] = 0;
    this.#lastSender[tag] = this.#events.length;
    return derived(this.current, kinds.send + tag, this.#sent[tag]!++);
  }

  #begin(name: number): void {
    this.#events.push(name);
    this.#fired.push(0);
  }
}
