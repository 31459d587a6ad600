/**
 * Tells the parent that executions and events keep coming, which earns the job CPU time, and how large the judge's
 * records have grown. The realm counts them in memory that it shares with this process: a call or a return per execution
 * would cost more than most executions do.
 * Only the judge's code holds the counter, and this process never writes to it, so it is no clock for a submission.
 */
import ivm from 'isolated-vm';
import type { ChildReply } from '../child-protocol.ts';
import { pulsePlaces } from '../realm-protocol.ts';

/** The least milliseconds between two reports, and so roughly how well the parent knows when an execution began. */
const pauseMs = 100;
/** Smaller records are no more than the judge's own code takes, and not worth a second try. */
const recordsMibMin = 4;

export interface Pulse {
  /** For the realm's entry function. */
  counter: ivm.Copy<SharedArrayBuffer>;
  /** `check` for the realm, which may block the event loop for a whole execution. */
  checker: ivm.Callback;
  /** Reports if any count has risen. A timer calls it too, so call it only while you block the event loop. */
  check(): void;
  stop(): void;
}

export function startPulse(report: (reply: ChildReply) => void, suite?: { totalMs: number }): Pulse {
  const buffer = new SharedArrayBuffer(Object.keys(pulsePlaces).length * Float64Array.BYTES_PER_ELEMENT);
  const counts = new Float64Array(buffer);
  let reported = { sum: 0, at: performance.now() };
  let reportedMib = recordsMibMin - 1;
  const check = (): void => {
    const mib = counts[pulsePlaces.recordsMib]!;
    if (mib > reportedMib) report({ kind: 'records', mib: (reportedMib = mib) });
    const events = counts[pulsePlaces.events]!;
    const executions = counts[pulsePlaces.executions]!;
    const sum = executions + events;
    if (sum === reported.sum || performance.now() - reported.at < pauseMs) return;
    reported = { sum, at: performance.now() };
    report({ kind: 'pulse', events, executions, suiteMs: suite?.totalMs ?? 0 });
  };
  const timer = setInterval(check, pauseMs);
  return {
    counter: new ivm.ExternalCopy(buffer).copyInto({ release: true }),
    checker: new ivm.Callback(check),
    check,
    stop: () => clearInterval(timer),
  };
}
