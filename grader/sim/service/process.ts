/**
 * One life of a client: the program, and the client library that a kata gives it.
 *
 * The program's code may be at the end of its stack, or inside a getter, so nothing that it calls changes the world
 * directly. Its calls are put off with `ask` until it has nothing left to do. In the other direction, `tell` puts off
 * the program's code until the library has finished.
 */
import type { JudgePromise, PromiseMaker } from '#contract/judge/judge-session.ts';
import { grouped } from '#contract/text/counted.ts';
import { Misuse } from '../misuse.ts';
import type { WorldContext, Programs } from './world-context.ts';
import type { Cause, Action, Life, Reply, Request, Turn } from './history.ts';
import type { Types } from './service.ts';

/** How a client library settles a request's promise. */
export interface Settling<Value> {
  request: Request;
  /** The program gets a copy. */
  resolve(value: Value): void;
  reject(code: string, message: string): void;
}

/** Something that waits for the process to run. */
export interface Arrival<T extends Types> {
  cause: Cause;
  message?: Reply<T>;
  /** Whether it has become void while it waited. */
  isVoid?(): boolean;
  handle(): void;
}

export interface Timer {
  cancel(): void;
}

const tooMany = (asksMax: number): string =>
  `Your code made more than ${grouped(asksMax)} calls without waiting for any. Is an await missing in a loop?`;

export class Process<T extends Types> {
  readonly life: Life;
  condition: 'up' | 'paused' | 'down' = 'up';
  /** The library's handlers for the end of a pause. They run before all that arrived meanwhile. */
  readonly waking: (() => void)[] = [];
  /** The world empties these three. */
  readonly inbox: Arrival<T>[] = [];
  readonly told: (() => void)[] = [];
  readonly asked: (() => void)[] = [];
  /** The turn that is running, or ran last. */
  turn!: Turn<T>;
  readonly #world: WorldContext<T>;

  constructor(world: WorldContext<T>, client: number) {
    this.#world = world;
    this.life = { client, startedAt: world.now };
  }

  /** The world's clock. The program's own counts from `life.startedAt`. */
  get now(): number {
    return this.#world.now;
  }

  get census(): Programs['census'] {
    return this.#world.programs.census;
  }

  get inspector(): Programs['inspector'] {
    return this.#world.programs.inspector;
  }

  /** For the promises that the program gets. */
  get Promise(): PromiseMaker {
    return this.#world.programs.microtasks.Promise;
  }

  receive(arrival: Arrival<T>): void {
    if (this.condition !== 'down') this.inbox.push(arrival);
  }

  /** A timer of the process's own, which waits while it is paused. It takes at least 1 ms, as in Node.js. */
  after(ms: number, handle: () => void, cause: Cause = 'library'): Timer {
    let cancelled = false;
    const arrival = { cause, isVoid: () => cancelled, handle };
    this.#world.at(this.now + Math.max(1, Math.ceil(ms)), () => cancelled || this.receive(arrival));
    return { cancel: () => void (cancelled = true) };
  }

  /** Runs the program's code after the current handler, and then its microtasks. `what` is recorded, if it is given. */
  tell(callback: () => void, what?: string): void {
    this.told.push(callback);
    if (what !== undefined) this.turn.actions.push({ kind: 'told', what });
  }

  /**
   * The body of a function that the program calls. `read` copies and checks its arguments at once, and may throw
   * `Misuse`. `act` runs later. An `action` is recorded, with the line of the call if the execution is observed.
   */
  ask<Read>(read: () => Read, act: (read: Read) => void, action?: (read: Read) => Action<T>): void {
    const { programs, asksMax } = this.#world;
    if (this.asked.length > asksMax) return;
    programs.inspector?.called();
    let given: Read;
    try {
      if (this.asked.length === asksMax) throw new Misuse(tooMany(asksMax));
      given = read();
    } catch (thrown) {
      if (!(thrown instanceof Misuse)) throw thrown;
      const place = new programs.Error();
      this.asked.push(() => {
        throw programs.misuse(thrown.message, place);
      });
      return;
    }
    const place = action && programs.origins ? new programs.Error() : undefined;
    this.asked.push(() => {
      if (action) {
        const done = action(given);
        this.turn.actions.push(done);
        programs.origins?.set(done, place);
      }
      act(given);
    });
  }

  /** As `ask`, for a function that returns a promise and counts as a request. */
  request<Read, Value>(
    name: string,
    read: () => Read,
    act: (read: Read, to: Settling<Value>) => void,
  ): JudgePromise<Value> {
    const { promise, resolve, reject } = this.Promise.withResolvers<Value>();
    const request: Request = { kind: 'request', name };
    this.census?.call(name);
    const settling: Settling<Value> = {
      request,
      resolve: (value) => this.tell(() => resolve(copyOf(value))),
      reject: (code, message) => {
        this.turn.actions.push({ kind: 'rejected', request, code });
        this.tell(() => reject(Object.assign(new Error(`${code}: ${message}`), { code })));
      },
    };
    this.ask(
      read,
      (given) => act(given, settling),
      () => request,
    );
    return promise;
  }
}

/** A deep copy of plain data, so that a program cannot change what the service or the history holds. */
export function copyOf<Value>(value: Value): Value {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(copyOf) as Value;
  const copy = { ...value };
  for (const key of Object.keys(copy) as (keyof typeof copy)[])
    if (typeof copy[key] === 'object') copy[key] = copyOf(copy[key]);
  return copy;
}
