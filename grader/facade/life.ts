/** One process of the learner's, from its start to its crash or the end of the execution. Handles the common calls. */
import type { Blocked, OwnField } from '#contract/judge/judge-session.ts';
import { type Channel, type Frame, lineIn, type Transport, type Value } from '#contract/judge/program-protocol.ts';
import { Spin } from './spin.ts';

/** What a facade gives a life. Arguments come from the program, so pass them to the suite as they are. */
export interface Host {
  /** The node's id, if the kata has nodes. */
  node?: number;
  /** Counts the node and its peers. */
  clusterSize?: number;
  /** The life's clock, in virtual milliseconds. */
  now(): number;
  /** The wall clock when `now` was 0, in milliseconds since 1970. */
  epochMs: number;
  random?: () => number;
  /** Returns a handle for `clearTimer`. */
  setTimer?: (milliseconds: Value | undefined, fire: () => void) => unknown;
  clearTimer?: (handle: unknown) => void;
  /** Handles `done` and the kata's own calls. Throws `unknownCall` for any other. */
  hear(call: Frame): Value | undefined;
}

/** The program failed. */
export class Fault extends Error {
  readonly line: number | undefined;

  constructor(message: string, line?: number) {
    super(message);
    this.line = line;
  }
}

/** `advice` is for the author of a local program, who writes frames by hand. It is one or two sentences. */
export const unknownCall = (advice?: string): Fault & { advice: string | undefined } =>
  Object.assign(new Fault('Your program made a call that this kata does not have.'), { advice });

/** What all of a submission's lives share. */
export interface Watch {
  /** A run watches every life. */
  readonly isRun: boolean;
  /** Whether lives that start now report their lines and output. */
  on: boolean;
  /** The line of the call that is being handled, if the program named it. */
  line: number | undefined;
  /** The line of the call within which the judge created an error, or set a timer. */
  readonly lines: WeakMap<object, number>;
  /** The line that made that call, which differs for some timers: see `Channel.timerLine`. */
  callingLine: number | undefined;
  /** Set during an execution whose waits are followed. */
  followed: Followed | undefined;
  /** See `Program.noteChange`. */
  noteChange(message: string): void;
}

export interface Followed {
  /** The life that had the last event. */
  latest?: Life;
  /** By their nodes' ids, and by the errors that the judge created within their calls. */
  readonly lives: Map<unknown, Life>;
}

const errorUnitsMax = 500;
const nameUnitsMax = 100;
/** A life's loops have all begun within this many events. Asking after each further one would slow a poller's verdict. */
const followedEventsMax = 100;

export class Life {
  readonly #host: Host;
  readonly #watch: Watch;
  readonly #channel: Channel;
  readonly #timers = new Map<Value | undefined, unknown>();
  readonly #spin: Spin | undefined;
  #done = false;
  #followedEvents = 0;

  /** Starts the life, which evaluates the learner's module. */
  constructor(transport: Transport, watch: Watch, host: Host) {
    this.#host = host;
    this.#watch = watch;
    this.#spin = watch.isRun ? new Spin() : undefined;
    this.#channel = transport.open((call) => this.#hear(call), host.clusterSize);
    if (host.node !== undefined) watch.followed?.lives.set(host.node, this);
    this.turn(['start', host.now(), Math.floor(Math.random() * 2 ** 32), host.epochMs, watch.on]);
  }

  /** Sends an event, which begins with its name and the life's clock. Throws if the program fails or misuses a call. */
  turn(event: Frame): void {
    const watch = this.#watch;
    this.#done = false;
    if (watch.followed) watch.followed.latest = this;
    try {
      this.#channel.turn(event);
    } catch (thrown) {
      if (watch.line !== undefined && Error.isError(thrown)) watch.lines.set(thrown, watch.line);
      watch.line = watch.callingLine = undefined;
      throw thrown;
    }
    if (!this.#done) throw new Fault('Your program did not finish an event.');
    if (watch.followed && this.#followedEvents++ < followedEventsMax) this.blocked();
  }

  get isWatched(): boolean {
    return this.#watch.on;
  }

  /** Notes that a value of the current call will arrive changed. */
  changed(message: string): void {
    this.#watch.noteChange(message);
  }

  /** See `Channel.blocked`. */
  blocked(): Blocked | undefined {
    return this.#channel.blocked?.();
  }

  /** See `Channel.fields`. They only illustrate a verdict, so no trouble with them may change it. */
  fields(object = 0): OwnField[] | undefined {
    try {
      return this.#channel.fields?.(object);
    } catch {
      return undefined;
    }
  }

  /** Frees the life before the execution ends, as after a crash. */
  end(): void {
    this.#channel.close();
  }

  #hear(call: Frame): Value | undefined {
    if (this.#done) throw unknownCall();
    if (call[0] === 'line') {
      this.#watch.line = this.#watch.callingLine = lineIn(call[1]);
      return undefined;
    }
    const answer = this.#answer(call);
    this.#watch.line = this.#watch.callingLine = undefined;
    return answer;
  }

  #answer(call: Frame): Value | undefined {
    const host = this.#host;
    switch (call[0]) {
      case 'done':
        this.#done = true;
        // Without values, it says that there is nothing new to report.
        return call.length > 1 ? host.hear(call) : undefined;
      case 'random':
        if (!host.random) throw unknownCall();
        return host.random();
      case 'setTimer':
        return this.#setTimer(call);
      case 'clearTimer':
        if (this.#timers.has(call[1])) host.clearTimer?.(this.#timers.get(call[1]));
        this.#timers.delete(call[1]);
        return undefined;
      case 'print':
        if (typeof call[1] === 'string') console.log(call[1]);
        return undefined;
      // A driver tells of a change that it makes before the judge sees the value.
      case 'valueChanged':
        if (typeof call[1] === 'string' && this.isWatched) this.changed(call[1].slice(0, errorUnitsMax));
        return undefined;
      case 'failed':
        throw new Fault(typeof call[1] === 'string' ? call[1].slice(0, errorUnitsMax) : 'Error', lineIn(call[2]));
      default:
        return host.hear(call);
    }
  }

  #setTimer(call: Frame): undefined {
    const host = this.#host;
    const id = call[1];
    const name = call[3];
    if (!host.setTimer || typeof id !== 'number') throw unknownCall();
    const fire = this.#firing(host, id, call[2]);
    // A verdict names the function that broke a rule.
    if (typeof name === 'string') Object.defineProperty(fire, 'name', { value: name.slice(0, nameUnitsMax) });
    // A flood of events is blamed on the line that set the last timer.
    if (this.#watch.line !== undefined) this.#watch.lines.set(fire, this.#watch.line);
    if (this.#channel.timerLine) this.#watch.callingLine = this.#channel.timerLine();
    this.#timers.set(id, host.setTimer(call[2], fire));
    return undefined;
  }

  /** The function has no name, and so no position, until the life is watched. */
  #firing(host: Host, id: number, delayMs: Value | undefined): () => void {
    const { line } = this.#watch;
    return (): void => {
      const complaint = typeof delayMs === 'number' ? this.#spin?.fired(host.now(), delayMs) : undefined;
      if (complaint !== undefined) throw new Fault(complaint, line);
      this.#timers.delete(id);
      this.turn(['timer', host.now(), id]);
    };
  }
}
