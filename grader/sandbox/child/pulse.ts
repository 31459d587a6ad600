/**
 * Tells the parent that executions and events keep coming, which earns the job CPU time. The realm counts them in
 * memory that it shares with this process: a call or a return per execution would cost more than most executions do.
 * Only the judge's code holds the counter, and this process never writes to it, so it is no clock for a submission.
 */
import ivm from 'isolated-vm';
import type { ChildReply } from '../child-protocol.ts';
import { pulsePlaces } from '../realm-protocol.ts';

/** The least milliseconds between two reports, and so roughly how well the parent knows when an execution began. */
const pauseMs = 100;

export interface Pulse {
  /** For the realm's entry function. */
  counter: ivm.Copy<SharedArrayBuffer>;
  /** Reports if either count has risen. A timer calls it too, so call it only while you block the event loop. */
  check(): void;
  stop(): void;
}

export function startPulse(report: (reply: ChildReply) => void, suite?: { totalMs: number }): Pulse {
  const buffer = new SharedArrayBuffer(Object.keys(pulsePlaces).length * Float64Array.BYTES_PER_ELEMENT);
  const counts = new Float64Array(buffer);
  let reported = { sum: 0, at: performance.now() };
  const check = (): void => {
    const events = counts[pulsePlaces.events]!;
    const sum = counts[pulsePlaces.executions]! + events;
    if (sum === reported.sum || performance.now() - reported.at < pauseMs) return;
    reported = { sum, at: performance.now() };
    report({ kind: 'pulse', events, suiteMs: suite?.totalMs ?? 0 });
  };
  const timer = setInterval(check, pauseMs);
  return { counter: new ivm.ExternalCopy(buffer).copyInto({ release: true }), check, stop: () => clearInterval(timer) };
}
