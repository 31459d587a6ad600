/** The submission on every node of a steered world. A kata extends it, to read a node's state after each event. */
import type { TraceEvent } from '#contract/verdict/trace.ts';
import type { Steps } from '#grader/check/steps.ts';
import { Crash, type Subject } from '#grader/kit/world/subject.ts';
import { Misuse } from '#grader/sim/misuse.ts';
import type {
  Call,
  Ending,
  Instance,
  Observer,
  Protocol,
  NodeStep,
  WorldSchedule,
} from '#grader/sim/world/schedule.ts';
import { SteeredWorld } from '#grader/sim/world/steered-world.ts';
import { Instances, type NodeClass } from '../instances.ts';
import type { History, NodeEvent } from './history.ts';
import { enterOpening, post } from './mail.ts';

interface Parts<M, D, S> {
  protocol: Protocol<M, D>;
  nodeClass: NodeClass;
  schedule: WorldSchedule<D>;
  /** Each node's state before its first start. */
  nodes: S[];
}

export abstract class Cluster<M, D, S> implements Observer<M, D> {
  readonly world: SteeredWorld<M, D>;
  readonly history: History<M, D, S>;
  /** The number of the move that is being made. */
  move = 0;
  /** Set once the submission has ended the execution. */
  crash: Crash | null = null;
  protected readonly subject: Subject;
  readonly #instances: Instances<M>;
  readonly #schedule: WorldSchedule<D>;
  #events: NodeEvent<M, D, S>[] = [];
  /** The trace's events that the opening has yet to reach, last first. */
  #awaited: TraceEvent[] = [];

  constructor(subject: Subject, { protocol, nodeClass, schedule, nodes }: Parts<M, D, S>) {
    this.world = new SteeredWorld(protocol, this);
    this.history = { ids: schedule.ids, disks: schedule.disks, nodes, happenings: [], copies: [] };
    this.subject = subject;
    this.#instances = new Instances(subject, nodeClass);
    this.#schedule = schedule;
    this.world.serve(subject);
  }

  /** Throws a `Crash` or `Misuse` if the node's fields cannot be read. If the step `isCut` short, it must not read them. */
  protected abstract stateAfter(step: NodeStep<M, D>, before: S, isCut: boolean): S;

  /** Whether a trace's event stands for this one. They already agree in time, node, kind and message. */
  protected isShownAs({ call }: NodeEvent<M, D, S>, { ledger }: TraceEvent): boolean {
    return call?.method === ledger?.call;
  }

  /** Whether the diagram leaves out this event of the opening. */
  protected isRoutine({ kind, sent, cut }: NodeEvent<M, D, S>): boolean {
    return kind === 'start' && sent.length === 0 && !cut;
  }

  /**
   * Plays the schedule until all nodes have started and the `shown` events have happened, and returns whether they did.
   * A trace leaves other events out.
   */
  *open(shown: readonly TraceEvent[]): Steps<boolean> {
    this.#awaited = shown.toReversed();
    const events = yield* this.eventsOf(this.world.executing(this.#schedule, []));
    const drawn = events.filter((event) => !this.isRoutine(event));
    enterOpening(this.history, drawn, this.world.handOver());
    return this.#awaited.length === 0;
  }

  /** Lets the world take one step, and enters it into the history. */
  *take(step: Steps<Ending | null>): Steps<void> {
    this.enter(yield* this.eventsOf(step));
  }

  /** Makes the calls in a row, until the submission ends the execution. */
  *call(calls: readonly Call[]): Steps<void> {
    for (const call of calls) if (!this.crash) yield* this.take(this.world.call(call));
  }

  /** How often any node's method has been called, in the opening too. */
  countCalls(method: string): number {
    return this.history.happenings.filter((one) => 'call' in one && one.call?.method === method).length;
  }

  enter(events: readonly NodeEvent<M, D, S>[]): void {
    for (const event of events) {
      this.history.happenings.push(event);
      post(this.history, event.sent, event);
    }
  }

  /** Lets the world take some steps, and returns their events. */
  *eventsOf(steps: Steps<Ending | null>): Steps<NodeEvent<M, D, S>[]> {
    this.#events = [];
    try {
      let step = steps.next();
      for (; !step.done; step = steps.next()) if (this.subject.promising) yield;
      this.#instances.check(step.value);
    } catch (error) {
      if (!(error instanceof Crash || error instanceof Misuse)) throw error;
      this.crash = error instanceof Crash ? error : new Crash(error.message);
    }
    if (this.crash) this.note(this.world.step, 'threw');
    return this.#events;
  }

  create(node: number, environment: object): Instance<M> {
    return this.#instances.create(node, environment);
  }

  afterStep(step: NodeStep<M, D>): boolean {
    return this.note(step);
  }

  /** Records a step, and returns whether the world goes on. */
  protected note(step: NodeStep<M, D>, cut?: NodeEvent<M, D, S>['cut']): boolean {
    const { kind, node, received, call, sent } = step;
    const { nodes } = this.history;
    const before = nodes[node]!;
    const after = (nodes[node] = this.stateAfter(step, before, cut !== undefined));
    const event = {
      kind,
      move: this.move,
      node,
      received,
      sent,
      before,
      after,
      ...(call && { call }),
      ...(cut && { cut }),
    };
    this.#events.push(event);
    const shown = this.awaitedAs(step);
    if (shown && this.isShownAs(event, shown)) this.#awaited.pop();
    return this.move > 0 || this.#events.length < nodes.length || this.#awaited.length > 0;
  }

  /** The trace's next event, if it may be this step. */
  protected awaitedAs({ at, kind, node, received }: NodeStep<M, D>): TraceEvent | undefined {
    const event = this.#awaited.at(-1);
    const isAlike = event?.kind === kind && event.node === node && event.message?.id === received?.id;
    // A trace rounds its times.
    return isAlike && Math.abs(event.at - at) < 0.051 ? event : undefined;
  }
}
