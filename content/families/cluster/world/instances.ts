/** The submission's nodes in one execution, and the `Crash` with which they may end it. */
import { requireMethods } from '#grader/kit/world/methods.ts';
import type { Crash, Subject } from '#grader/kit/world/subject.ts';
import type { Guard } from '#grader/sim/world/guard.ts';
import type { Ending, Instance } from '#grader/sim/world/schedule.ts';

/** The class that a contract exports, and the methods that the judge calls. */
export interface NodeClass {
  name: string;
  methods: readonly string[];
}

export class Instances<M> {
  readonly #subject: Subject;
  readonly #class: NodeClass;
  readonly #made = new Map<number, Instance<M>>();
  /** The crash from constructing a node. The world reports it like a value that the program threw, which is hostile. */
  #crash: Crash | null = null;

  constructor(subject: Subject, nodeClass: NodeClass) {
    this.#subject = subject;
    this.#class = nodeClass;
  }

  /** The node's latest instance. Its members are hostile. */
  of(node: number): object | null {
    return this.#made.get(node) ?? null;
  }

  /** Constructs a node from a fresh module instance. Throws a `Crash` if that fails or a method is missing. */
  create(node: number, environment: object): Instance<M> {
    try {
      const made = this.#construct(environment);
      this.#made.set(node, made);
      return made;
    } catch (error) {
      this.#crash = error as Crash;
      throw error;
    }
  }

  /** Throws a `Crash` if the submission brought about this ending. */
  check(ending: Ending | null): void {
    if (ending?.kind === 'misused') throw this.#subject.misuse(ending.message, ending.by);
    if (ending?.kind !== 'threw') return;
    if (this.#crash) throw this.#crash;
    const crash = this.#subject.crash(ending.thrown);
    // An error without a line may come from the judge's own call of a method that a field has hidden since.
    if (crash.line === undefined) for (const made of this.#made.values()) this.#requireMethods(made);
    throw crash;
  }

  /** If the environment refused a call from a getter that the judge was reading, that misuse replaces the error. */
  reported(crash: Crash, { misuse }: Guard): Crash {
    return misuse === null ? crash : this.#subject.misuse(misuse.message, misuse.by);
  }

  #construct(environment: object): Instance<M> {
    const { load, touch } = this.#subject;
    const make = load()[this.#class.name] as new (environment: object) => Instance<M>;
    this.#subject.inspector?.runs(make);
    const made = touch(() => new make(environment));
    this.#requireMethods(made);
    return made;
  }

  #requireMethods(made: object): void {
    requireMethods(this.#subject, this.#class.name, made, this.#class.methods);
  }
}
