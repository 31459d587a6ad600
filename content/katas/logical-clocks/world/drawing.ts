/** Draws events with the clocks that the submission gave them. */
import type { TraceEvent } from '#contract/verdict/trace.ts';
import type { Glimpse } from '#grader/sim/inspector.ts';
import type { Happening } from './execution.ts';
import { sameStamp, type Stamp } from './stamp.ts';

/** One event; its index is its tick. */
export interface ClockedEvent extends Happening {
  /** The stamp that the submission gave the event. */
  stamp: Stamp;
  /** The process's clocks after the event. A trace has no process to ask, so there this is the event's stamp. */
  clock: Stamp;
  /** What the submission printed during the event. Only recorded if the execution is observed. */
  printed?: string;
  glimpse?: Glimpse;
}

/** What to show beside an event's clocks. Only the suite knows the true ones. */
export type LedgerOf = (clock: Stamp, tick: number) => Pick<TraceEvent, 'ledger'>;

/** Draws one event per tick. */
export const drawEvents = (events: readonly ClockedEvent[], ledgerOf?: LedgerOf): TraceEvent[] =>
  events.map((event, tick) => {
    const { clock, stamp, printed, glimpse } = event;
    return {
      ...drawHappening(event, tick, event.sentAt === undefined ? stamp : events[event.sentAt]!.stamp),
      state: { ...plain(clock), ...(sameStamp(stamp, clock) ? {} : { stamp: plain(stamp) }) },
      ...ledgerOf?.(clock, tick),
      ...(printed ? { console: printed } : {}),
      ...(glimpse && { glimpse }),
    };
  });

/**
 * Draws the event without its state. `carried` is its message's payload, if it has a message and both ends are known.
 */
export function drawHappening(
  event: Happening,
  tick: number,
  carried: Stamp,
): Pick<TraceEvent, 'at' | 'node' | 'kind' | 'message'> {
  const { process: node, kind, message, peer } = event;
  if (message === undefined || peer === undefined) return { at: tick, node, kind };
  const [from, to] = kind === 'send' ? [node, peer] : [peer, node];
  return { at: tick, node, kind, message: { id: message, from, to, body: plain(carried) } };
}

/** Copies a stamp into the mutable shape that a trace's state needs. */
export const plain = (stamp: Stamp): { lamport: number; vector: number[] } => ({
  lamport: stamp.lamport,
  vector: [...stamp.vector],
});
