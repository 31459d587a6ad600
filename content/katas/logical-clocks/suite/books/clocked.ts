/** An execution with clocks, driven by the judge or by `simulate`: the submission's values alongside the true ones. */
import type { Trace } from '#contract/verdict/trace.ts';
import { happensBefore, type HappensBefore } from '#grader/check/happens-before.ts';
import { drawEvents, type ClockedEvent, type LedgerOf } from '../../world/drawing.ts';
import { drawRecording, type Recording } from '../../world/recording.ts';
import { sendsOf, type Line } from '../../world/simulated.ts';
import { sameStamp, zeroStamp, type Stamp } from '../../world/stamp.ts';

export interface Clocked {
  processes: number;
  events: readonly ClockedEvent[];
  truth: HappensBefore;
}

/** Pairs the events with their true clocks, which it computes from the events' order and messages. */
const clocked = (processes: number, events: readonly ClockedEvent[]): Clocked => ({
  processes,
  events,
  truth: happensBefore(processes, events),
});

/** The index of the process's event before this one; undefined for its first. */
function previousOf({ events }: Pick<Clocked, 'events'>, tick: number): number | undefined {
  const { process } = events[tick]!;
  for (let earlier = tick - 1; earlier >= 0; earlier--) if (events[earlier]!.process === process) return earlier;
  return undefined;
}

/** The process's clocks before the event. */
export function clockBefore(execution: Pick<Clocked, 'events' | 'processes'>, tick: number): Stamp {
  const previous = previousOf(execution, tick);
  return previous === undefined ? zeroStamp(execution.processes) : execution.events[previous]!.clock;
}

/** Gives an event the true clocks as its ledger if the submission's differ. */
const ledgerFrom =
  (truth: HappensBefore): LedgerOf =>
  (clock, tick) => {
    const ledger = { lamport: truth.lamport[tick]!, vector: [...truth.vectors[tick]!] };
    return sameStamp(ledger, clock) ? {} : { ledger };
  };

export const drawClocked = ({ processes, events, truth }: Clocked): Trace => ({
  nodes: processes,
  events: drawEvents(events, ledgerFrom(truth)),
});

/**
 * Pairs the trace with the true clocks. Null if its messages contradict each other, because no true clocks exist then.
 */
export function booksOf(processes: number, lines: readonly Line[]): Clocked | null {
  const sends = sendsOf(lines);
  const ids = lines.flatMap(({ kind, message }) => (kind === 'local' ? [] : [`${kind} ${message}`]));
  const sound = lines.every(({ kind }, index) => kind !== 'receive' || sends[index] !== undefined);
  if (!sound || new Set(ids).size !== ids.length) return null;
  const receiverOf = new Map(
    sends.flatMap((sentAt, index) => (sentAt === undefined ? [] : [[sentAt, lines[index]!.process]])),
  );
  const events = lines.map(({ lamport, vector, process, kind, message }, index) => {
    const stamp = { lamport, vector };
    const sentAt = sends[index];
    const peer = sentAt === undefined ? receiverOf.get(index) : lines[sentAt]!.process;
    return { process, kind, message, sentAt, peer, stamp, clock: stamp };
  });
  return clocked(processes, events);
}

export interface Driven extends Recording {
  truth: HappensBefore;
}

export const withTruth = (recording: Recording): Driven => ({
  ...recording,
  truth: happensBefore(recording.processes, recording.events),
});

export const drawDriven = (execution: Driven): Trace => drawRecording(execution, ledgerFrom(execution.truth));
