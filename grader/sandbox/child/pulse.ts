/**
 * Tells the parent that executions keep beginning, so that its time limit applies to each one. The realm counts them in
 * memory that it shares with this process: a call or a return per execution would cost more than most executions do.
 * Only the judge's code holds the counter, and this process never writes to it, so it is no clock for a submission.
 */
import ivm from 'isolated-vm';
import type { ChildReply } from '../child-protocol.ts';

/** The least milliseconds between two reports, and so roughly how well the parent knows when an execution began. */
const pauseMs = 100;

export interface Pulse {
  /** For the realm's entry function. */
  counter: ivm.Copy<SharedArrayBuffer>;
  /** Reports if another execution has begun. A timer calls it too, so call it only while you block the event loop. */
  check(): void;
  stop(): void;
}

export function startPulse(report: (reply: ChildReply) => void): Pulse {
  const buffer = new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT);
  const begun = new Int32Array(buffer);
  let reported = { begun: 0, at: performance.now() };
  const check = (): void => {
    if (begun[0] === reported.begun || performance.now() - reported.at < pauseMs) return;
    reported = { begun: begun[0]!, at: performance.now() };
    report({ kind: 'pulse' });
  };
  const timer = setInterval(check, pauseMs);
  return { counter: new ivm.ExternalCopy(buffer).copyInto({ release: true }), check, stop: () => clearInterval(timer) };
}
