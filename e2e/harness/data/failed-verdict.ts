/**
 * A stored verdict in which process 1 does not count its first event. The events of processes 0 and 2 are not causes.
 */
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';

export const brokenRule = 'own-entry-counts-events';

const message = { id: 0, from: 0, to: 1 };
const events: TraceEvent[] = [
  { at: 0, node: 0, kind: 'send', message, state: { lamport: 1, vector: [1, 0, 0] } },
  { at: 1, node: 2, kind: 'local', state: { lamport: 1, vector: [0, 0, 1] } },
  { at: 2, node: 0, kind: 'local', state: { lamport: 2, vector: [2, 0, 0] } },
  { at: 3, node: 1, kind: 'receive', message, state: { lamport: 2, vector: [1, 0, 0] }, ledger: { vector: [1, 1, 0] } },
];

export const failedVerdict: Extract<Verdict, { kind: 'failed' }> = {
  kind: 'failed',
  kata: 'logical-clocks',
  suite: '0123456789ab',
  seed: 1,
  schedules: 12,
  events: 48,
  elapsedMs: 20,
  traceHash: '0123456789abcdef',
  coverage: {},
  invariants: 12,
  violations: [
    {
      invariant: brokenRule,
      bonus: false,
      message: 'Process 1 had its 1st event, a receive, at tick 3, and its own entry stayed 0.',
      counterexample: {
        seed: 1,
        schedule: [{ kind: 'send' }, { kind: 'local' }, { kind: 'local' }, { kind: 'deliver' }],
        violatedAt: 3,
        causes: [3],
        shrunkFrom: 30,
        trace: { nodes: 3, events },
      },
    },
  ],
};

/** The same verdict with another kata's execution. */
export function verdictShowing(
  kata: string,
  trace: Trace,
  { rule, ...cited }: { rule: string; violatedAt: number; causes: number[] },
): Verdict {
  const counterexample = { seed: 1, schedule: [], shrunkFrom: 30, trace, ...cited };
  return {
    ...failedVerdict,
    kata,
    violations: [{ invariant: rule, bonus: false, message: 'A rule broke.', counterexample }],
  };
}
