/** Runs the submission on a cluster, and records each node's fields and disk after each of its events. */
import type { Steps } from '#grader/check/steps.ts';
import { Crash, seen, type Subject } from '#grader/kit/world/subject.ts';
import { Misuse } from '#grader/sim/misuse.ts';
import {
  type Call,
  type Instance,
  isStart,
  type Observer,
  type Protocol,
  type NodeStep,
  type WorldSchedule,
} from '#grader/sim/world/schedule.ts';
import { WatchedWorld } from '#grader/sim/world/watched-world.ts';
import { World } from '#grader/sim/world/world.ts';
import { orMisuse } from './fields.ts';
import { Instances, type NodeClass } from './instances.ts';
import type { Recording, TurnOf } from './recording.ts';

/** What a kata says about its nodes. */
interface Nodes<M, D, S> {
  protocol: Protocol<M, D>;
  nodeClass: NodeClass;
  /** Stands for a disk on which nothing was ever saved. */
  emptyDisk: D;
  /** The fields of a right node that has just started. */
  startedFrom(disk: D): S;
  /** Runs the program's getters. Throws `Misuse` if a field does not have the contract's type. */
  read(instance: object, before: S): S;
}

/** The kata's part in one execution. */
interface Director<M, D, S> extends Required<Pick<Observer<M, D>, 'moment'>> {
  /** The judge's own node, if it plays this one. */
  standIn(node: number, environment: object): object | undefined;
  /** Sees each turn. One with malformed fields ends the execution anyway. */
  goesOn(turn: TurnOf<M, D, S>): boolean;
}

/** It records one execution at a time, and reuses its world. */
export class Recorder<M, D, S> implements Observer<M, D> {
  readonly world: World<M, D>;
  readonly #nodes: Nodes<M, D, S>;
  #subject!: Subject;
  #director!: Director<M, D, S>;
  #instances!: Instances<M>;
  #turns: TurnOf<M, D, S>[] = [];
  /** Each node's last turn. */
  #last: (TurnOf<M, D, S> | null)[] = [];
  #saves: D[] = [];

  /** With the subject's `origins`, it serves only the execution that looks for a violation's line. */
  constructor(nodes: Nodes<M, D, S>, origins: Subject['origins']) {
    this.#nodes = nodes;
    this.world = origins ? new WatchedWorld(nodes.protocol, this, origins) : new World(nodes.protocol, this);
  }

  *record(schedule: WorldSchedule<D>, subject: Subject, director: Director<M, D, S>): Steps<Recording<M, D, S>> {
    const { world } = this;
    world.serve(subject);
    this.#subject = subject;
    this.#director = director;
    this.#instances = new Instances(subject, this.#nodes.nodeClass);
    this.#turns = [];
    this.#last = schedule.ids.map(() => null);
    this.#saves = [];
    let crash: Recording<M, D, S>['crash'] = null;
    try {
      this.#instances.check(subject.promising ? yield* world.executing(schedule, []) : world.execute(schedule, []));
    } catch (thrown) {
      if (!(thrown instanceof Crash)) throw thrown;
      crash = { error: this.#instances.reported(thrown, world.guard), turn: this.#unchanged(world.step) };
    }
    return { turns: this.#turns, fates: world.fates(), crash };
  }

  /** Null while the node is down or paused. */
  memoryOf(node: number): S | null {
    const { up, paused } = this.world.slots[node]!;
    return up && !paused ? this.#last[node]!.after : null;
  }

  create(node: number, environment: object): Instance<M> {
    const standIn = this.#director.standIn(node, environment);
    if (standIn) return standIn as Instance<M>;
    const made = this.#instances.create(node, environment);
    return seen(this.#subject, this.world.step, made, this.#nodes.nodeClass.methods);
  }

  moment(index: number): Iterator<Call> | void {
    return this.#director.moment(index);
  }

  /** A turn lists each state that a crash between two saves would leave, so a rule can judge all of them at once. */
  crashesBeforeSaving(_node: number, state: D): boolean {
    this.#saves.push(state);
    return false;
  }

  afterStep(step: NodeStep<M, D>): boolean {
    const turn = this.#unchanged(step);
    const { instance, environment } = this.world.slots[step.node]!;
    if (instance === null) this.#subject.release(environment);
    else this.#read(turn, this.#instances.of(step.node) ?? instance);
    this.#last[step.node] = turn;
    this.#turns.push(turn);
    return this.#director.goesOn(turn) && turn.malformed === null;
  }

  #unchanged(step: NodeStep<M, D>): TurnOf<M, D, S> {
    const { at, node, kind, received, call, sent, glimpse } = step;
    const { emptyDisk, startedFrom } = this.#nodes;
    const { id, disk } = this.world.slots[node]!;
    const { origins } = this.#subject;
    const last = this.#last[node];
    const found = last?.disk ?? this.world.schedule.disks[node] ?? emptyDisk;
    const before = isStart(kind) ? startedFrom(found) : last!.after;
    const turn: TurnOf<M, D, S> = {
      event: this.#turns.length,
      at,
      node,
      id,
      kind,
      received,
      call,
      sent,
      before,
      after: before,
      found,
      saves: this.#saves,
      disk: disk ?? emptyDisk,
      malformed: null,
      printed: origins ? this.#subject.printed() : '',
      glimpse,
    };
    this.#saves = [];
    if (received || call || kind === 'timer') origins?.set(turn, origins.get(step));
    return turn;
  }

  #read(turn: TurnOf<M, D, S>, instance: object): void {
    const fields = this.#subject.touch(() => orMisuse(() => this.#nodes.read(instance, turn.before)));
    if (fields instanceof Misuse) turn.malformed = fields.message;
    else turn.after = fields;
  }
}
