/**
 * What the judge needs to report violations. It is apart from verdict.ts, because the judge's script includes this and
 * must not carry zod.
 */
import type { TraceEvent } from './trace.ts';
import type { Violation } from './verdict.ts';

/** A verdict shows at most this many violations, worst first and bonuses last. The lead, harm and static rules are extra. */
export const violationsShown = 5;

/** A violation that no schedule led to, such as a static rule's. Its trace is a single event, which holds `state`. */
export const violationWithoutExecution = (
  { invariant, message, state }: { invariant: string; message: string; state: TraceEvent['state'] },
  seed: number,
): Violation => ({
  invariant,
  bonus: false,
  message,
  counterexample: {
    seed,
    schedule: [],
    violatedAt: 0,
    causes: [0],
    shrunkFrom: 1,
    trace: { nodes: 1, events: [{ at: 0, node: 0, kind: 'local', state }] },
  },
});
