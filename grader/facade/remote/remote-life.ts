/**
 * One life that speaks the shared frames, which forward calls by name and know no kata. docs/protocol.md lists them.
 *
 * Events: `invoke` (number, name, arguments), `resolved` and `rejected` (call, value), and `callback` (id, arguments).
 * Calls: `call` (number, holder, name, …arguments), the question `ask` (holder, name, …arguments), `returned` (number,
 * value), and `done` (fields). Values are JSON in a string. An argument of the program's may also be a callback's id.
 */
import type { Frame, Value } from '#contract/judge/program-protocol.ts';
import type { Escape, Launch } from '../facade.ts';
import { jsonIn, jsonOf } from '../json.ts';
import { type Life, unknownCall } from '../life.ts';
import { constantsOf, Holders } from './holders.ts';
import { type Environment, hostOf } from './host.ts';

/** No contract's function takes more. */
export const argumentsMax = 8;

type Invocation = Pick<PromiseWithResolvers<unknown>, 'resolve' | 'reject'>;

const ignore = (): void => undefined;

function numberIn(value: Value | undefined): number {
  if (!Number.isSafeInteger(value)) throw unknownCall();
  return value as number;
}

export class RemoteLife {
  /** What the program has last reported of its object's fields. */
  readonly fields = new Map<string, unknown>();
  /** How the environment travels as an argument. With its `now`, a program can work out `now()` from its clock. */
  readonly constants: object;
  readonly #life: Life;
  readonly #now: () => number;
  readonly #holders: Holders;
  readonly #escape: Escape;
  readonly #callbacks = new Map<number, (...values: unknown[]) => void>();
  /** Those that have not returned, by their numbers. */
  readonly #invocations = new Map<number, Invocation>();
  #lastInvocation = 0;
  /** It has failed or crashed, and gets no further event. */
  #isOver = false;

  /** Throws if the program fails while it starts. */
  constructor(launch: Launch, escape: Escape, environment: Environment) {
    const startMs = environment.now?.() ?? 0;
    const host = hostOf(environment, startMs, (step) => this.#inMicrotask(step));
    this.constants = { ...constantsOf(environment), now: startMs };
    this.#now = host.now;
    this.#holders = new Holders(environment);
    this.#escape = escape;
    this.#life = launch({ ...host, hear: (call) => this.#hear(call) });
  }

  /** Calls a function that finishes within the event. Throws if the program fails. */
  invoke(name: string, given: readonly unknown[]): unknown {
    let result: unknown;
    const number = this.#begin({ resolve: (value) => void (result = value), reject: ignore });
    this.#send(['invoke', this.#now(), number, name, jsonOf(given)]);
    this.#invocations.delete(number);
    return result;
  }

  /** Calls a function that may return in a later event. The promise rejects if the program fails before then. */
  invokeAwaited(name: string, given: readonly unknown[]): Promise<unknown> {
    const invocation = Promise.withResolvers<unknown>();
    const number = this.#begin(invocation);
    this.#inMicrotask(() => this.#send(['invoke', this.#now(), number, name, jsonOf(given)]));
    return invocation.promise;
  }

  /** Frees the life and all that it holds. Its promises never settle. */
  end(): void {
    this.#isOver = true;
    this.#holders.clear();
    this.#callbacks.clear();
    this.#invocations.clear();
    this.#life.end();
  }

  #begin(invocation: Invocation): number {
    this.#invocations.set(++this.#lastInvocation, invocation);
    return this.#lastInvocation;
  }

  #send(event: Frame): void {
    if (!this.#isOver) this.#life.turn(event);
  }

  /** A failure goes to the suite through the promises that it awaits, if there are any. */
  #inMicrotask(step: () => void): void {
    try {
      if (!this.#isOver) step();
    } catch (thrown) {
      this.#isOver = true;
      if (this.#invocations.size === 0) this.#escape(thrown);
      for (const { reject } of this.#invocations.values()) reject(thrown);
    }
  }

  #hear(call: Frame): Value | undefined {
    if (call[0] === 'ask') return this.#answer(this.#use(call, 1));
    if (call[0] === 'call') this.#follow(numberIn(call[1]), this.#use(call, 2));
    else if (call[0] === 'returned') this.#return(numberIn(call[1]), jsonIn(call[2]));
    else if (call[0] === 'done') this.#report(jsonIn(call[1]));
    else throw unknownCall();
    return undefined;
  }

  /** The holder stands at index `at`, before the name and the arguments. */
  #use(call: Frame, at: number): unknown {
    if (call.length > at + 2 + argumentsMax) throw unknownCall();
    const given = call.slice(at + 2).map((argument) => this.#argumentIn(argument));
    return this.#holders.use(call[at], call[at + 1], given);
  }

  /** One id is always one function, because ZooKeeper calls a watcher only once even if it was set twice. */
  #argumentIn(argument: Value): unknown {
    if (argument === null) return undefined;
    if (typeof argument !== 'number') return jsonIn(argument);
    const id = numberIn(argument);
    if (!this.#callbacks.has(id))
      this.#callbacks.set(id, (...values) => this.#send(['callback', this.#now(), id, jsonOf(values)]));
    return this.#callbacks.get(id);
  }

  #answer(result: unknown): string {
    if (!(result instanceof Promise)) return jsonOf(result);
    result.catch(ignore);
    throw unknownCall();
  }

  #follow(number: number, result: unknown): void {
    if (!(result instanceof Promise)) return this.#holders.keep(number, result);
    result.then(
      (value) => this.#inMicrotask(() => this.#send(['resolved', this.#now(), number, jsonOf(value)])),
      (error: Error) => {
        const told = { ...error, name: error.name, message: error.message };
        this.#inMicrotask(() => this.#send(['rejected', this.#now(), number, jsonOf(told)]));
      },
    );
  }

  #return(number: number, value: unknown): void {
    const invocation = this.#invocations.get(number);
    if (!invocation) throw unknownCall();
    this.#invocations.delete(number);
    invocation.resolve(value);
  }

  #report(fields: unknown): void {
    if (typeof fields !== 'object' || fields === null || Array.isArray(fields)) throw unknownCall();
    for (const [name, value] of Object.entries(fields)) this.fields.set(name, value);
  }
}
