/** The history of driving `Process`: each value as first read, and as reread at the end. */
import type { Trace } from '#contract/verdict/trace.ts';
import type { Glimpse } from '#grader/sim/inspector.ts';
import { type ClockedEvent, drawEvents, drawHappening, type LedgerOf, plain } from './drawing.ts';
import type { Happening } from './execution.ts';
import { sameStamp, type Stamp, zeroStamp } from './stamp.ts';

export interface DrivenEvent extends ClockedEvent {
  /** The returned stamp as it reads at the end of the execution, or null if it is no longer a valid stamp. */
  stampAtEnd: Stamp | null;
  /** For a receive: the message as it reads at the end, or null if it is no longer that message. */
  messageAtEnd?: Stamp | null;
  /** For a send: the sender and receiver that the message names. */
  addressed?: { from: number; to: number };
}

/** Says where and why an execution ended early. */
export interface Stop {
  /** The unfinished event. Null if the execution stopped while creating the processes, or after the last event. */
  during: Happening | null;
  /** Describes the value that does not fit the contract. */
  because: string;
  /** What the submission printed during that event. Only recorded if the execution is observed. */
  printed?: string;
  glimpse?: Glimpse | undefined;
}

export interface Recording {
  processes: number;
  events: readonly DrivenEvent[];
  /** The initial clocks of each process that was created. */
  starts: readonly Stamp[];
  /** Null if the schedule ran to its end. */
  stopped: Stop | null;
}

/** The first process whose clocks did not start at zero, or −1. */
export const wrongStart = ({ starts, processes }: Pick<Recording, 'starts' | 'processes'>): number =>
  starts.findIndex((clock) => !sameStamp(clock, zeroStamp(processes)));

/**
 * Draws the execution. An unfinished event comes last, with the clocks from before it. If a process started wrongly,
 * only the starts are drawn.
 */
export function drawRecording(execution: Recording, ledgerOf?: LedgerOf): Trace {
  const { processes, starts, stopped, events } = execution;
  const failed = stopped !== null && starts.length < processes;
  if (failed || wrongStart(execution) >= 0) {
    const start = (node: number, clock?: Stamp) => ({
      at: 0,
      node,
      kind: 'start' as const,
      state: clock ? plain(clock) : {},
    });
    const events = starts.map((clock, node) => start(node, clock));
    if (failed) events.push(start(starts.length));
    return { nodes: processes, events };
  }
  const trace = { nodes: processes, events: drawEvents(events, ledgerOf) };
  if (!stopped?.during) return trace;
  const { during, because, printed, glimpse } = stopped;
  const last = events.findLast(({ process }) => process === during.process);
  const before = last?.clock ?? starts[during.process]!;
  const carried = during.sentAt === undefined ? before : events[during.sentAt]!.stamp;
  const unfinished = {
    ...drawHappening(during, events.length, carried),
    state: plain(before),
    ledger: { stopped: because },
    ...(printed ? { console: printed } : {}),
    ...(glimpse && { glimpse }),
  };
  return { ...trace, events: [...trace.events, unfinished] };
}
