/** One life of a JavaScript solution, on the program's side of the shared frames. It knows no transport. */
import { RemoteEnvironment, type Send } from './remote-environment.ts';

type Callable = ((...given: unknown[]) => unknown) & (new (...given: unknown[]) => object);

/** The fields that a judge reads, by their class. */
const fieldsOf: Readonly<Record<string, string[]>> = { Replica: ['currentTerm', 'state', 'log', 'commitIndex'] };

export class RemoteSolution {
  readonly #exports: Readonly<Record<string, unknown>>;
  readonly #send: Send;
  readonly #environment: RemoteEnvironment;
  #instance: Record<string, unknown> | undefined;
  #fields: string[] | undefined;
  #failure: string | undefined;

  constructor(exports: Readonly<Record<string, unknown>>, send: Send) {
    this.#exports = exports;
    this.#send = send;
    this.#environment = new RemoteEnvironment(send);
  }

  /** Takes an event without its life's number. Let the solution's promises run, and then call `finish`. */
  hear([name, clock, ...values]: readonly unknown[]): void {
    this.#environment.clock = clock as number;
    try {
      this.#handle(name, values[0] as number, values.slice(1) as string[]);
    } catch (thrown) {
      this.fail(thrown);
    }
  }

  fail(thrown: unknown): void {
    this.#failure ??= String(thrown);
  }

  finish(): void {
    const fields = this.#fields?.map((name) => [name, this.#instance![name]]);
    if (this.#failure !== undefined) this.#send('failed', this.#failure);
    else if (fields) this.#send('done', JSON.stringify(Object.fromEntries(fields)));
    else this.#send('done');
    this.#failure = undefined;
  }

  #handle(event: unknown, number: number, [first, second]: string[]): void {
    const { pending, callbacks, timers } = this.#environment;
    switch (event) {
      case 'invoke':
        return this.#invoke(number, first!, JSON.parse(second!) as unknown[]);
      case 'resolved':
        return taken(pending, number).resolve(JSON.parse(first!));
      case 'rejected':
        return taken(pending, number).reject(Object.assign(new Error(), JSON.parse(first!)));
      case 'callback':
        return callbacks[number]!(...(JSON.parse(first!) as unknown[]));
      case 'timer':
        return taken(timers, number)();
    }
  }

  #invoke(number: number, name: string, given: unknown[]): void {
    const result = this.#instance ? (this.#instance[name] as Callable)(...given) : this.#start(name, given);
    const returned = (value: unknown) => void this.#send('returned', number, JSON.stringify(value ?? null));
    if (result instanceof Promise) result.then(returned, (thrown) => this.fail(thrown));
    else returned(result);
  }

  #start(name: string, given: unknown[]): unknown {
    const exported = this.#exports[name] as Callable;
    const all = given.with(-1, this.#environment.build(given.at(-1) as { now: number }));
    if (!/^[A-Z]/.test(name)) return exported(...all);
    this.#instance = new exported(...all) as Record<string, unknown>;
    this.#fields = fieldsOf[name];
    return undefined;
  }
}

function taken<Kept>(kept: Map<number, Kept>, number: number): Kept {
  const found = kept.get(number)!;
  kept.delete(number);
  return found;
}
