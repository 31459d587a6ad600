/** A schedule in which the judge calls the nodes, and what an execution of it leaves behind. */
import type { Crash } from '#grader/kit/world/subject.ts';
import type { Fate, NodeStep, WorldSchedule } from '#grader/sim/world/schedule.ts';

/** Something that the judge tries, such as a client's request. It calls only those `nodes` that fit at that moment. */
export interface ClusterAction {
  kind: string;
  at: number;
  nodes: number[];
}

export interface ClusterSchedule<D, A extends ClusterAction> {
  /** If it ends after `calmAt`, the nodes must then make progress. Its `moments` follow from the actions. */
  world: WorldSchedule<D>;
  /** In order of time. */
  actions: readonly A[];
  /** The nodes that run the judge's own code. */
  standIns: readonly number[];
  /** Set in a step's check, where the learner may not have written the stand-ins' role yet. Shrinking then keeps them. */
  needsStandIns?: true;
}

/** A calm may last this long, in virtual milliseconds. A kata ends it as soon as it has seen enough. */
export const calmMs = 15_000;

/** One event of a node with messages M, a disk D and the fields S. */
export interface TurnOf<M, D, S> extends NodeStep<M, D> {
  /** Its index in the trace. */
  event: number;
  /** Its node's id. */
  id: number;
  /** At a start, this is what the node should come up with. */
  before: S;
  after: S;
  /** What the event found on disk, each state that it saved, and what it left there. */
  found: D;
  saves: readonly D[];
  disk: D;
  /** How the node's fields break the contract's types, or null. */
  malformed: string | null;
  /** Empty unless the execution is observed. */
  printed: string;
}

export interface Recording<M, D, S> {
  turns: TurnOf<M, D, S>[];
  /** By message id. */
  fates: readonly Fate[];
  /** Set if the submission ended the execution, in a turn that is not among the others. */
  crash: { error: Crash; turn: TurnOf<M, D, S> } | null;
}
