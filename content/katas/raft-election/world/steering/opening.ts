/** Brings a cluster to the position in which the first move is made. */
import { quietWorld } from '#content/families/cluster/world/quiet-world.ts';
import { atStart, atStep, type Opened } from '#content/families/cluster/world/steering/opening.ts';
import type { Opening } from '#contract/game/steering.ts';
import type { Steps } from '#grader/check/steps.ts';
import { Entry } from '#grader/kit/world/schedule-data.ts';
import type { Subject } from '#grader/kit/world/subject.ts';
import type { WorldSchedule } from '#grader/sim/world/schedule.ts';
import type { RaftDisk } from '../protocol.ts';
import { readWorld } from '../read-world.ts';
import { ElectionCluster } from './cluster.ts';

/** A level's cluster: for each node, the terms of its log's entries. All start in the highest of those terms. */
export type Setup = { logs: number[][] };

export function open(subject: Subject, opening: Opening): Steps<Opened<ElectionCluster>> {
  if (opening.kind === 'level') return atStart(new ElectionCluster(subject, worldOf(opening.setup as Setup)));
  const { schedule, trace } = opening.counterexample;
  const [head = new Entry({ kind: 'world' }, 0), ...rest] = schedule.map((data, index) => new Entry(data, index));
  const world = readWorld(
    head,
    rest.filter(({ kind }) => kind !== 'message'),
  );
  return atStep({
    shown: trace.events.slice(0, opening.step + 1),
    scripted: head.boolean('scripted'),
    replaying: () => new ElectionCluster(subject, world),
    fresh: () => new ElectionCluster(subject, { ...world, faults: [], fates: [] }),
  });
}

function worldOf({ logs }: Setup): WorldSchedule<RaftDisk> {
  const term = Math.max(0, ...logs.flat());
  return { ...quietWorld(logs.length, 1), disks: logs.map((log) => ({ term, vote: -1, log })) };
}
