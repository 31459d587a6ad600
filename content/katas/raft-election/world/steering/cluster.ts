/** The submission on every node of a steered world. It reads each node's state after each event. */
import { count } from '#content/families/cluster/world/fields.ts';
import { Instances } from '#content/families/cluster/world/instances.ts';
import type { Steps } from '#grader/check/steps.ts';
import { Crash, type Subject } from '#grader/kit/world/subject.ts';
import {
  type Ending,
  type Instance,
  Misuse,
  type Observer,
  type Step,
  type WorldSchedule,
} from '#grader/sim/world/schedule.ts';
import { SteeredWorld } from '#grader/sim/world/steered-world.ts';
import { nodeClass, raft, type RaftDisk, type RaftMessage, readRole, readVote } from '../protocol.ts';
import { type History, type Memory, type NodeEvent, votersAfter } from '../history.ts';

/** Leads the cluster through its opening. */
export interface Guide {
  schedule: WorldSchedule<RaftDisk>;
  /** Whether the node, which has saved `saved` in this step, crashes before it saves again. */
  tears(step: Step<RaftMessage, RaftDisk>, saved: RaftDisk): boolean;
  /** Sees each event, and says whether the opening goes on. */
  goesOn(event: NodeEvent, at: number): boolean;
}

export class Cluster implements Observer<RaftMessage, RaftDisk> {
  readonly world: SteeredWorld<RaftMessage, RaftDisk> = new SteeredWorld(raft, this);
  readonly history: History;
  /** The number of the move that is being made. */
  move = 0;
  /** Set once the submission has ended the execution. */
  crash: Crash | null = null;
  readonly #subject: Subject;
  readonly #instances: Instances<RaftMessage>;
  readonly #guide: Guide;
  #events: NodeEvent[] = [];
  /** What the running step has saved, and whether it crashed after that. */
  #saved: RaftDisk | null = null;
  #torn = false;

  constructor(subject: Subject, guide: Guide) {
    const { ids, disks } = guide.schedule;
    const nodes = disks.map((disk) => ({ memory: null, disk, voters: [] }));
    this.history = { ids, disks, nodes, happenings: [], copies: [] };
    this.#subject = subject;
    this.#instances = new Instances(subject, nodeClass);
    this.#guide = guide;
    this.world.serve(subject);
  }

  /** Lets the world take some steps, and returns their events. */
  *eventsOf(steps: Steps<Ending | null>): Steps<NodeEvent[]> {
    this.#events = [];
    try {
      let step = steps.next();
      for (; !step.done; step = steps.next()) if (this.#subject.promising) yield;
      this.#instances.check(step.value);
    } catch (error) {
      if (!(error instanceof Crash || error instanceof Misuse)) throw error;
      this.crash = error instanceof Crash ? error : new Crash(error.message);
    }
    if (this.crash) this.#note(this.world.step, 'threw');
    return this.#events;
  }

  create(node: number, environment: object): Instance<RaftMessage> {
    return this.#instances.create(node, environment);
  }

  crashesBeforeSaving(_node: number, state: RaftDisk): boolean {
    const saved = this.#saved;
    this.#saved = state;
    if (this.move > 0 || saved === null || JSON.stringify(saved) === JSON.stringify(state)) return false;
    return (this.#torn = this.#guide.tears(this.world.step, saved));
  }

  afterStep(step: Step<RaftMessage, RaftDisk>): boolean {
    const torn = this.#torn;
    this.#saved = null;
    this.#torn = false;
    // As the judge does. A schedule lists neither this crash nor its restart.
    if (torn) this.world.inject({ kind: 'restart', at: step.at + 1, node: step.node });
    return this.#note(step, torn ? 'crashed' : undefined) || torn;
  }

  #note({ kind, node, received, sent, at }: Step<RaftMessage, RaftDisk>, cut: NodeEvent['cut']): boolean {
    const { instance, disk, id } = this.world.slots[node]!;
    const before = this.history.nodes[node]!;
    const memory = cut ? before.memory : instance && memoryOf(instance, this.#subject);
    const voters = votersAfter(before, memory, { node, id, received });
    const after = (this.history.nodes[node] = { memory, disk, voters });
    const event: NodeEvent = { kind, move: this.move, node, received, sent, before, after, ...(cut && { cut }) };
    this.#events.push(event);
    return this.move > 0 || this.#guide.goesOn(event, at);
  }
}

function memoryOf(instance: object, { touch }: Subject): Memory {
  const read = (field: string): unknown => touch((): unknown => Reflect.get(instance, field));
  return {
    term: count(read('currentTerm'), 'currentTerm'),
    vote: readVote(read('votedFor'), 'votedFor'),
    role: readRole(read('state')),
  };
}
