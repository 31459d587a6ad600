/** The executions in a verdict, and their names in the viewer's address. */
import { wordsOf } from '../../../content/words/lookup.ts';
import type { Trace } from '../../../contract/trace.ts';
import {
  type Counterexample,
  harmFirst,
  type Verdict,
  type Violation,
  violationsOf,
} from '../../../contract/verdict.ts';
import type { Execution as Taken } from '../take-along/execution.ts';

export type Execution =
  /** One rule, broken. */
  | { kind: 'violation'; violation: Violation }
  /** The events up to the moment the submission threw. */
  | { kind: 'crash'; error: string; line?: number; counterexample: Counterexample }
  /** A typical schedule of a submission that passed. */
  | { kind: 'sample'; trace: Trace };

/** A violation is named after its rule. These two have no rule. */
export const crashName = 'crash';
export const sampleName = 'sample';

/** Null if the verdict has no execution of this name. */
export function executionOf(verdict: Verdict, name: string): Execution | null {
  const violation = violationsOf(verdict).find(({ invariant }) => invariant === name);
  if (violation) return { kind: 'violation', violation };
  if (verdict.kind === 'crashed' && verdict.counterexample && name === crashName)
    return { kind: 'crash', error: verdict.error, line: verdict.line, counterexample: verdict.counterexample };
  return verdict.kind === 'passed' && name === sampleName ? { kind: 'sample', trace: verdict.sample } : null;
}

/** The name of the execution to open first: the one that its verdict opens with. Null if nothing failed. */
export function firstExecution(verdict: Verdict): string | null {
  if (verdict.kind === 'failed') return harmFirst(violationsOf(verdict))[0]?.invariant ?? null;
  return verdict.kind === 'crashed' && verdict.counterexample ? crashName : null;
}

/**
 * What the viewer shows of an execution. `causes` lists the cited events in the sentence's order; it is empty if
 * nothing broke.
 */
export interface Shown {
  trace: Trace;
  violatedAt?: number;
  causes: readonly number[];
  /** The broken rule's id. With it, the violation's label says what is wrong. */
  rule?: string;
}

export function shownOf(execution: Execution): Shown {
  switch (execution.kind) {
    case 'violation':
      return { ...execution.violation.counterexample, rule: execution.violation.invariant };
    case 'crash':
      return execution.counterexample;
    case 'sample':
      return { trace: execution.trace, causes: [] };
  }
}

/** Drops the events after the violation and its causes, if the kata's words end at the violation. */
export function upToTheBreak(shown: Shown): Shown {
  const { trace, causes, violatedAt } = shown;
  const last = Math.max(violatedAt ?? Infinity, ...causes);
  if (last >= trace.events.length - 1 || !wordsOf(trace).endsAtViolation) return shown;
  return { ...shown, trace: { ...trace, events: trace.events.slice(0, last + 1) } };
}

/** The execution to export; null for a typical schedule, which proves nothing. */
export function takenAlong(execution: Execution, of: Pick<Taken, 'kata' | 'part' | 'suite'>): Taken | null {
  switch (execution.kind) {
    case 'violation': {
      const { counterexample, invariant, message, line } = execution.violation;
      return { ...of, ...counterexample, invariant, message, line };
    }
    case 'crash':
      return { ...of, ...execution.counterexample, message: execution.error, line: execution.line };
    case 'sample':
      return null;
  }
}

/** The viewer's address. `submission` is an id; `name` is a rule's id, `crashName` or `sampleName`. */
export const executionPath = (submission: string, name: string): string =>
  `/submissions/${submission}/executions/${encodeURIComponent(name)}`;
