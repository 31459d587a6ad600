/** An execution as the viewer steps through it. */
import { clusterTrace, shownMs, type ShownStep } from '#content/families/cluster/world/trace.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import type { WorldSchedule } from '#grader/sim/world/schedule.ts';
import { raft, type RaftDisk, type RaftMessage } from './protocol.ts';
import type { Details, TurnOf } from './turn.ts';
import { type Votes, votesAfter } from './votes-cast.ts';

/** Builds the trace. The schedule must have every decision written out. */
export function traceOf(
  { world }: { world: WorldSchedule<RaftDisk> },
  happened: readonly TurnOf[],
  details: ReadonlyMap<TurnOf, Details> = new Map(),
): Trace {
  const votes = votesAfter(world, happened);
  const steps = happened.map((event, index) => ({
    ...shownStep(event, votes[index] as Votes),
    ...shownDetails(details.get(event)),
  }));
  return clusterTrace(raft, world, steps);
}

function shownDetails(details: Details | undefined): Pick<TraceEvent, 'timers' | 'console'> {
  if (details === undefined) return {};
  const { timers, console } = details;
  return { timers: timers.map(shownMs), ...(console === '' ? {} : { console }) };
}

/** The log's end, named as in a RequestVote. Empty for an empty log. */
const logEnd = ({ log }: RaftDisk): Record<string, number> =>
  log.length === 0 ? {} : { lastLogIndex: log.length, lastLogTerm: log.at(-1)! };

/** The field that a complaint about a node's state names first. */
const fieldIn = (complaint: string): string =>
  /\b(id|log|state|currentTerm|votedFor)\b/.exec(complaint)?.[0] ?? 'state';

function shownStep(event: TurnOf, votes: Votes): ShownStep<RaftMessage, RaftDisk> {
  const { at, kind, received, sent, disk, glimpse } = event;
  return {
    at,
    node: event.node.index,
    kind,
    received,
    sent,
    glimpse,
    state: event.reported ?? {
      currentTerm: event.term,
      votedFor: event.vote === -1 ? null : event.vote,
      state: event.role,
    },
    ledger: {
      disk:
        disk === null
          ? null
          : { currentTerm: disk.term, votedFor: disk.vote === -1 ? null : disk.vote, ...logEnd(disk) },
      votes: { ...votes },
      ...(event.cutShort && { crashBetweenSaves: true }),
      ...(event.malformed !== null && { malformed: fieldIn(event.malformed) }),
    },
  };
}
