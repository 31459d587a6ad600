/** An execution as the viewer steps through it. */
import type { Trace, TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';
import { withEvents } from '#grader/kit/world/with-events.ts';
import type { Flight, WorldSchedule } from '#grader/sim/world/schedule.ts';
import { arrivalsOf, cutsOf, shownMs } from './links.ts';
import { type RaftDisk, type RaftMessage, toProgram } from './protocol.ts';
import type { Details, TurnOf } from './turn.ts';
import { type Votes, votesAfter } from './votes-cast.ts';

/** Builds the trace. The schedule must have every decision written out. */
export function traceOf(
  { world }: { world: WorldSchedule<RaftDisk> },
  happened: readonly TurnOf[],
  details: ReadonlyMap<TurnOf, Details> = new Map(),
): Trace {
  const { ids } = world;
  const arrivals = arrivalsOf(happened, world.fates ?? []);
  const votes = votesAfter(world, happened);
  const trace: Trace = {
    nodes: ids.length,
    ...(ids.every((id, index) => id === index) ? {} : { ids: [...ids] }),
    events: happened.map((event, index) => ({
      ...traceEvent(event, votes[index] as Votes, arrivals),
      ...shownDetails(details.get(event)),
    })),
  };
  const cuts = cutsOf(world.faults);
  return cuts.length === 0 ? trace : withEvents({ ...trace, cuts }, trace.events);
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

function traceEvent(event: TurnOf, votes: Votes, arrivals: ReadonlyMap<number, number[]>): TraceEvent {
  const { disk, received } = event;
  const message = (flight: Flight<RaftMessage, RaftDisk>): TraceMessage => {
    const { type, ...body } = toProgram(flight.message) as { type: string };
    // A scripted peer's message has no fate: it arrives as soon as it is sent.
    const arrives = arrivals.get(flight.id) ?? (flight === received ? [shownMs(event.at)] : undefined);
    return { id: flight.id, from: flight.from, to: flight.to, type, body, ...(arrives && { arrives }) };
  };
  return {
    at: shownMs(event.at),
    node: event.node.index,
    kind: event.kind,
    ...(received === null ? {} : { message: message(received) }),
    ...(event.sent.length === 0 ? {} : { sent: event.sent.map(message) }),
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
