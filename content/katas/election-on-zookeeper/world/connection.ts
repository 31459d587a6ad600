/** One line to the server: it pings when the line is idle, and gives up when the server has been silent for too long. */
import type { Request } from '#grader/sim/service/history.ts';
import type { Line } from '#grader/sim/service/network.ts';
import type { Process, Timer } from '#grader/sim/service/process.ts';
import type { World } from '#grader/sim/service/world.ts';
import type { WatchedEvent } from '../api.d.ts';
import type { ZooKeeperAnswer, Call, ZooKeeperTypes } from './calls.ts';

/** Where a client library runs. */
export interface Host {
  world: World<ZooKeeperTypes>;
  process: Process<ZooKeeperTypes>;
  timeoutMs: number;
  /** In [0, 1). */
  random(): number;
}

export interface Handlers {
  hear(event: WatchedEvent): void;
  /** Sends a ping, if one is wanted. */
  idle(): void;
  /** Called once at most, and not after `close`. */
  lost(): void;
}

/** How long after it sent the last call that was answered a client gives its line up. */
export const silenceMsOf = (timeoutMs: number): number => Math.floor((2 * timeoutMs) / 3);

export class Connection {
  readonly #process: Process<ZooKeeperTypes>;
  readonly #handlers: Handlers;
  readonly #line: Line<ZooKeeperTypes>;
  /** A third and two thirds of the session's timeout, as in Java's client. */
  readonly #idleMs: number;
  readonly #silenceMs: number;
  #idleAt: number;
  /** Counts from the sending of the last answered call: the server cannot have heard that call any sooner. */
  #silentAt: number;
  #timer: Timer;
  #closed = false;

  constructor({ world, process, timeoutMs }: Host, handlers: Handlers) {
    this.#process = process;
    this.#handlers = handlers;
    this.#idleMs = Math.floor(timeoutMs / 3);
    this.#silenceMs = silenceMsOf(timeoutMs);
    this.#idleAt = process.now + this.#idleMs;
    this.#silentAt = process.now + this.#silenceMs;
    this.#line = world.open(process, { hear: handlers.hear, broken: this.#lose, timeoutMs: this.#silenceMs });
    this.#timer = process.after(this.#idleMs, this.#tick);
    process.waking.push(this.#loseIfSilent);
  }

  /** A call without a request is the library's own. */
  send(call: Call, request: Request | undefined, handle: (answer: ZooKeeperAnswer) => void): void {
    const sentAt = this.#process.now;
    this.#idleAt = sentAt + this.#idleMs;
    const answered = (answer: ZooKeeperAnswer): void => {
      this.#silentAt = sentAt + this.#silenceMs;
      handle(answer);
    };
    const { name } = call;
    this.#line.call(request ? { name, call, request, answered } : { name, call, routine: true, answered });
  }

  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#line.close();
    this.#timer.cancel();
    const { waking } = this.#process;
    waking.splice(waking.indexOf(this.#loseIfSilent), 1);
  }

  readonly #lose = (): void => {
    if (this.#closed) return;
    this.close();
    this.#handlers.lost();
  };

  readonly #loseIfSilent = (): void => {
    if (this.#process.now >= this.#silentAt) this.#lose();
  };

  readonly #tick = (): void => {
    this.#loseIfSilent();
    if (this.#closed) return;
    const { now } = this.#process;
    if (now >= this.#idleAt) {
      this.#idleAt = now + this.#idleMs;
      this.#handlers.idle();
    }
    this.#timer = this.#process.after(Math.min(this.#idleAt, this.#silentAt) - now, this.#tick);
  };
}
