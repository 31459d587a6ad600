/** The replicas in a game. A node's state is its memory, or null while it is down. */
import { orMisuse } from '#content/families/cluster/world/fields.ts';
import { Cluster } from '#content/families/cluster/world/steering/cluster.ts';
import type { Subject } from '#grader/kit/world/subject.ts';
import { Misuse } from '#grader/sim/misuse.ts';
import type { Call, NodeStep } from '#grader/sim/world/schedule.ts';
import type { Message, Persistent } from '../../api.d.ts';
import { Caller, withMoments } from '../caller.ts';
import { readMemory, replicaClass, replication } from '../protocol.ts';
import type { LogSchedule } from '../schedule.ts';
import type { Memory } from '../turn.ts';

export class LogCluster extends Cluster<Message, Persistent, Memory | null> {
  readonly #caller: Caller;

  constructor(subject: Subject, schedule: LogSchedule) {
    const nodes = schedule.world.ids.map(() => null);
    super(subject, { protocol: replication, nodeClass: replicaClass, schedule: withMoments(schedule), nodes });
    this.#caller = new Caller(schedule, this);
  }

  memoryOf(node: number): Memory | null {
    return this.world.slots[node]!.paused ? null : this.history.nodes[node]!;
  }

  moment(index: number): Iterator<Call> | void {
    return this.#caller.moment(index);
  }

  protected stateAfter({ node }: NodeStep<Message, Persistent>, before: Memory | null, isCut: boolean): Memory | null {
    const { instance } = this.world.slots[node]!;
    const memory = isCut ? before : instance && this.subject.touch(() => orMisuse(() => readMemory(instance)));
    if (memory instanceof Misuse) throw memory;
    return memory;
  }
}
