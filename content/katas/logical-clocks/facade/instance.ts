/** One instance of the learner's module. Its life starts with its first event. */
import type { OwnField } from '#contract/judge/judge-session.ts';
import type { Frame, Value } from '#contract/judge/program-protocol.ts';
import { Fault, type Host, type Life, unknownCall } from '#grader/facade/life.ts';

const epochMs = 1_735_689_600_000;

export class Instance implements Host {
  readonly epochMs = epochMs;
  /** The suite's own lists, in the order in which it passed them. */
  readonly given: unknown[][] = [];
  /** How many events it has had. */
  events = 0;
  readonly #launch: (host: Host) => Life;
  #life: Life | undefined = undefined;
  #done: Frame = [];
  #draws: (() => Value) | undefined = undefined;
  #unwritten = false;

  constructor(launch: (host: Host) => Life) {
    this.#launch = launch;
  }

  /** Sends an event, and returns its `done`. `draws` answers that call, which only `simulate` may make. */
  ask(event: Frame, draws?: () => Value): Frame {
    this.#life ??= this.#launch(this);
    this.#done = [];
    this.#draws = draws;
    this.#unwritten = false;
    this.events += 1;
    try {
      this.#life.turn(event);
    } catch (thrown) {
      // See world/stages.ts.
      throw this.#unwritten && thrown instanceof Fault ? Object.assign(thrown, { unwritten: true }) : thrown;
    }
    return this.#done;
  }

  /** Its next event starts another life. The suite never mixes simulations with processes or traces, which this loses. */
  endLife(): void {
    this.#life?.end();
    this.#life = undefined;
  }

  fieldsOf(process: number): OwnField[] | undefined {
    return this.#life?.fields(process);
  }

  now(): number {
    return 0;
  }

  hear(call: Frame): Value | undefined {
    if (call[0] === 'done') this.#done = call;
    else if (call[0] === 'draws' && this.#draws) return this.#draws();
    else if (call[0] === 'changed') this.#spoil(call[1], call[2]);
    else if (call[0] === 'unwritten') this.#unwritten = true;
    else throw unknownCall();
    return undefined;
  }

  /** Modifies the suite's list at the same place, so that its own rule finds the change. */
  #spoil(number: Value | undefined, index: Value | undefined): void {
    const trace = typeof number === 'number' ? this.given[number] : undefined;
    if (!trace || typeof index !== 'number' || !(index in trace || index === trace.length)) throw unknownCall();
    trace[index] = undefined;
  }
}
