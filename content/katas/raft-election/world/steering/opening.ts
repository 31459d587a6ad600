/** Brings a cluster to the position in which the first move is made. */
import type { Opening } from '#contract/game/steering.ts';
import type { TraceEvent } from '#contract/verdict/trace.ts';
import type { Steps } from '#grader/check/steps.ts';
import { Entry } from '#grader/kit/world/schedule-data.ts';
import type { Subject } from '#grader/kit/world/subject.ts';
import type { WorldSchedule } from '#grader/sim/world/schedule.ts';
import type { RaftDisk } from '../protocol.ts';
import { readWorld } from '../read-world.ts';
import { Cluster, type Guide } from './cluster.ts';
import { isIdle, type NodeEvent } from '../history.ts';
import { enterOpening } from './mail.ts';

/** A level's cluster: for each node, the terms of its log's entries. All start in the highest of those terms. */
export type Setup = { logs: number[][] };

export interface Opened {
  cluster: Cluster;
  note?: string;
}

const notes = {
  scripted: 'The judge played the other nodes, so you start from the beginning, with your code on every node.',
  lost: 'This execution cannot be played again up to that step, so you start from the beginning.',
};

/** Throws through `cannotReplay` if a counterexample's schedule is malformed. */
export function* open(subject: Subject, opening: Opening): Steps<Opened> {
  if (opening.kind === 'level')
    return { cluster: yield* follow(subject, guideTo([], worldOf(opening.setup as Setup))) };
  const { schedule, trace } = opening.counterexample;
  const [head = new Entry({ kind: 'world' }, 0), ...rest] = schedule.map((data, index) => new Entry(data, index));
  const world = readWorld(
    head,
    rest.filter(({ kind }) => kind !== 'message'),
  );
  const scripted = head.boolean('scripted');
  if (!scripted) {
    const guide = guideTo(trace.events.slice(0, opening.step + 1), world);
    const cluster = yield* follow(subject, guide);
    if (guide.hasArrived()) return { cluster };
  }
  const cluster = yield* follow(subject, guideTo([], { ...world, faults: [], fates: [] }));
  return { cluster, note: scripted ? notes.scripted : notes.lost };
}

function* follow(subject: Subject, guide: Guide): Steps<Cluster> {
  const cluster = new Cluster(subject, guide);
  const events = yield* cluster.eventsOf(cluster.world.executing(guide.schedule, []));
  enterOpening(cluster.history, events, cluster.world.handOver());
  return cluster;
}

function worldOf({ logs }: Setup): WorldSchedule<RaftDisk> {
  const term = Math.max(0, ...logs.flat());
  return {
    ids: [...logs.keys()],
    disks: logs.map((log) => ({ term, vote: -1, log })),
    seed: 0,
    commonDraws: 0,
    network: { delayMinMs: 1, delayMaxMs: 1, loss: 0, duplication: 0, spike: 0, spikeMs: 0 },
    faults: [],
    moments: [],
    fates: [],
    calmAt: 0,
    endAt: 0,
  };
}

/** Plays the schedule until all nodes have started and the `shown` events have happened. A trace leaves others out. */
function guideTo(shown: readonly TraceEvent[], schedule: Guide['schedule']): Guide & { hasArrived(): boolean } {
  let next = 0;
  let seen = 0;
  const expected = ({ kind, node, received }: Pick<NodeEvent, 'kind' | 'node' | 'received'>, at: number) => {
    const event = shown[next];
    const isAlike = event?.kind === kind && event.node === node && event.message?.id === received?.id;
    // A trace rounds its times.
    return isAlike && Math.abs(event.at - at) < 0.051 ? event : undefined;
  };
  return {
    schedule,
    hasArrived: () => next === shown.length,
    tears(step, { term, vote, log }) {
      const ledger = expected(step, step.at)?.ledger;
      if (!ledger?.crashBetweenSaves) return false;
      const { currentTerm, votedFor, lastLogIndex } = ledger.disk as Record<string, number | null>;
      return currentTerm === term && (votedFor ?? -1) === vote && (lastLogIndex ?? 0) === log.length;
    },
    goesOn(event, at) {
      const match = expected(event, at);
      // An idle timer may fire at the same moment as the one that is shown.
      if (match && !(isIdle(event) && (match.sent || match.state.state !== event.after.memory?.role))) next++;
      return ++seen < schedule.ids.length || next < shown.length;
    },
  };
}
