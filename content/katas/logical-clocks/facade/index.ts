/**
 * Logical clocks as frames, for every language but JavaScript. The suite checks each value, exactly as it does for
 * JavaScript. A life is one module instance, and may hold several processes, which it numbers from 0 as it creates them.
 *
 * Events, each with its values and then those of its `done`:
 * - `newProcess` (id, number of processes): the clocks, and the names of the methods that the process lacks.
 * - `localEvent` (process), `send` (process, receiver), `receive` (process, message): the clocks, and the result.
 * - `reread`: every stamp and message that its processes have returned or received, as they are now.
 * - `simulate` (processes, ticks): the trace, and optionally true if the call has left memory behind for good.
 * - `concurrentPairs` and `verify` (trace): the pairs.
 *
 * Clocks and stamps are lists of Lamport time and vector, and a message adds its sender and receiver. In `reread`, a
 * received message comes before the stamp of its receive. A trace is a list of events: process, kind, Lamport time,
 * vector, and the message's number or null.
 *
 * Calls: `draws` is answered with the next few numbers of `random`. `changed` (trace, index) says that the life has
 * modified a trace that it was given, counted from 0. `unwritten` says that the `failed` which follows comes from the
 * function's own placeholder.
 */
import type { OwnField } from '#contract/judge/judge-session.ts';
import type { Frame, Value } from '#contract/judge/program-protocol.ts';
import { defineFacade } from '#grader/facade/facade.ts';
import type { Message, TraceEvent } from '../api.d.ts';
import { Instance } from './instance.ts';
import { isList, Kept } from './kept.ts';

const methods = ['localEvent', 'send', 'receive'] as const;

/** One class serves all instances, so that the engine optimises it once. */
class AnyProcess {
  lamport: unknown = undefined;
  vector: unknown = undefined;
  readonly #instance: Instance;
  readonly #kept: Kept;
  readonly #number: number;

  constructor({ instance, kept }: Module, number: number, id: number, processCount: number) {
    this.#instance = instance;
    this.#kept = kept;
    this.#number = number;
    const lacking = this.#act(['newProcess', 0, id, processCount]);
    // An own property would look like a learner's field that hides the method.
    for (const name of methods)
      if (isList(lacking) && lacking.includes(name))
        Object.setPrototypeOf(this, Object.create(Object.getPrototypeOf(this) as object, { [name]: {} }) as object);
  }

  static fieldsOf(this: void, process: object): OwnField[] | undefined {
    return #instance in process ? process.#instance.fieldsOf(process.#number) : undefined;
  }

  localEvent(): unknown {
    return this.#kept.returned(this.#act(['localEvent', 0, this.#number]));
  }

  send(receiver: number): unknown {
    return this.#kept.returned(this.#act(['send', 0, this.#number, receiver]));
  }

  receive(message: Message): unknown {
    const stamp = this.#act(['receive', 0, this.#number, [message.lamport, message.vector, message.from, message.to]]);
    this.#kept.received(message);
    return this.#kept.returned(stamp);
  }

  #act(event: readonly Value[]): Value | undefined {
    const done = this.#instance.ask(event);
    const clocks = done[1];
    this.lamport = isList(clocks) ? clocks[0] : undefined;
    this.vector = isList(clocks) ? clocks[1] : undefined;
    return done[2];
  }
}

interface Module {
  instance: Instance;
  kept: Kept;
}

export default defineFacade((launch) => ({
  fieldsOf: AnyProcess.fieldsOf,
  instantiate() {
    const instance = new Instance(launch);
    const module = { instance, kept: new Kept(instance) };
    let processes = 0;
    let simulations = 0;
    const pairsOf = (name: string, trace: TraceEvent[]): unknown => {
      instance.given.push(trace);
      return instance.ask([name, 0, trace.map(rowOf)])[1];
    };
    return {
      Process: function Process(id: number, processCount: number) {
        return new AnyProcess(module, processes++, id, processCount);
      },
      simulate({ processes, ticks, random }: { processes: number; ticks: number; random: () => number }): unknown {
        // A call per draw would cost more than the simulation. Most ticks take two or three, and spare ones do no harm.
        const draws = (): number[] => {
          const numbers = [];
          for (let left = 3 * ticks + 1; left > 0; left--) numbers.push(random());
          return numbers;
        };
        const [, trace, leaks] = instance.ask(['simulate', 0, processes, ticks], draws);
        // Hundreds of calls would fill the memory. The suite looks for kept state only in a module's first two.
        if (++simulations >= 2 && leaks === true) instance.endLife();
        return isList(trace) ? eventsOf(trace) : trace;
      },
      concurrentPairs: (trace: TraceEvent[]) => pairsOf('concurrentPairs', trace),
      verify: (trace: TraceEvent[]) => pairsOf('verify', trace),
    };
  },
}));

const rowOf = (event: TraceEvent): Value => [
  event.process,
  event.kind,
  event.lamport,
  event.vector,
  event.message ?? null,
];

/** The rows come from another realm, for which `map` and destructuring take a slow path. */
function eventsOf(rows: Frame): unknown[] {
  const events = [];
  for (let index = 0; index < rows.length; index++) events.push(eventOf(rows[index]!));
  return events;
}

function eventOf(row: Value): unknown {
  if (!isList(row)) return row;
  const kind = row[1];
  const message = kind === 'local' ? (row[4] ?? undefined) : row[4];
  return { process: row[0], kind, lamport: row[2], vector: row[3], message };
}
