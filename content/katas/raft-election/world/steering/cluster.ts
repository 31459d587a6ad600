/** An election's nodes in a game. During the opening, a node may crash between two saves. */
import { count } from '#content/families/cluster/world/fields.ts';
import { Cluster } from '#content/families/cluster/world/steering/cluster.ts';
import type { TraceEvent } from '#contract/verdict/trace.ts';
import type { Subject } from '#grader/kit/world/subject.ts';
import type { NodeStep, WorldSchedule } from '#grader/sim/world/schedule.ts';
import { isIdle, type Memory, type NodeEvent, type NodeState, votersAfter } from '../history.ts';
import { nodeClass, raft, type RaftDisk, type RaftMessage, readRole, readVote } from '../protocol.ts';

export class ElectionCluster extends Cluster<RaftMessage, RaftDisk, NodeState> {
  /** What the running step has saved, and whether it crashed after that. */
  #saved: RaftDisk | null = null;
  #torn = false;

  constructor(subject: Subject, schedule: WorldSchedule<RaftDisk>) {
    const nodes = schedule.disks.map((disk) => ({ memory: null, disk, voters: [] }));
    super(subject, { protocol: raft, nodeClass, schedule, nodes });
  }

  crashesBeforeSaving(_node: number, state: RaftDisk): boolean {
    const saved = this.#saved;
    this.#saved = state;
    const ledger = this.awaitedAs(this.world.step)?.ledger;
    if (!ledger?.crashBetweenSaves || saved === null || JSON.stringify(saved) === JSON.stringify(state)) return false;
    const { currentTerm, votedFor, lastLogIndex } = ledger.disk as Record<string, number | null>;
    const { term, vote, log } = saved;
    this.#torn = currentTerm === term && (votedFor ?? -1) === vote && (lastLogIndex ?? 0) === log.length;
    return this.#torn;
  }

  override afterStep(step: NodeStep<RaftMessage, RaftDisk>): boolean {
    const torn = this.#torn;
    this.#saved = null;
    this.#torn = false;
    // As the judge does. A schedule lists neither this crash nor its restart.
    if (torn) this.world.inject({ kind: 'restart', at: step.at + 1, node: step.node });
    return this.note(step, torn ? 'crashed' : undefined) || torn;
  }

  protected stateAfter(
    { node, received }: NodeStep<RaftMessage, RaftDisk>,
    before: NodeState,
    isCut: boolean,
  ): NodeState {
    const { instance, disk, id } = this.world.slots[node]!;
    const memory = isCut ? before.memory : instance && memoryOf(instance, this.subject);
    return { memory, disk, voters: votersAfter(before, memory, { node, id, received }) };
  }

  /** An idle timer may fire at the same moment as the one that is shown. */
  protected override isShownAs(event: NodeEvent, { sent, state }: TraceEvent): boolean {
    return !isIdle(event) || (!sent && state.state === event.after.memory?.role);
  }

  protected override isRoutine(event: NodeEvent): boolean {
    return isIdle(event) || (super.isRoutine(event) && event.after.memory?.role === 'Follower');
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
