/** The executions that a verdict holds, and the names by which the viewer's address calls them. */
import { wordsOf } from '../../../content/words/lookup.ts';
import type { Trace } from '../../../contract/trace.ts';
import { type Counterexample, type Verdict, type Violation, violationsOf } from '../../../contract/verdict.ts';
import type { Execution as Taken } from '../take-along/execution.ts';

export type Execution =
  /** One rule, broken. */
  | { kind: 'violation'; violation: Violation }
  /** Up to the moment in which the submission threw. */
  | { kind: 'crash'; error: string; line?: number; counterexample: Counterexample }
  /** A typical schedule of a submission that passed. */
  | { kind: 'sample'; trace: Trace };

/** A rule has its own id for a name; these two have none. */
export const crashName = 'crash';
export const sampleName = 'sample';

/** Null where the verdict has none of this name. */
export function executionOf(verdict: Verdict, name: string): Execution | null {
  const violation = violationsOf(verdict).find(({ invariant }) => invariant === name);
  if (violation) return { kind: 'violation', violation };
  if (verdict.kind === 'crashed' && verdict.counterexample && name === crashName)
    return { kind: 'crash', error: verdict.error, line: verdict.line, counterexample: verdict.counterexample };
  return verdict.kind === 'passed' && name === sampleName ? { kind: 'sample', trace: verdict.sample } : null;
}

/** What one looks at first: the worst broken rule, or the crash. Null where nothing failed. */
export function firstExecution(verdict: Verdict): string | null {
  if (verdict.kind === 'failed') return verdict.violations[0]?.invariant ?? null;
  return verdict.kind === 'crashed' && verdict.counterexample ? crashName : null;
}

/** What of an execution is shown. `causes`: those that its sentence cites, in its order; none where nothing broke. */
export interface Shown {
  trace: Trace;
  violatedAt?: number;
  causes: readonly number[];
  /** The broken rule's id: with it, the words at the violation say what is wrong there. */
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

/**
 * Kata 2's schedules go on after a broken rule, and that is another story. Other katas' rules may be about a trace as a whole: theirs is
 * shown to its end.
 */
export function upToTheBreak(shown: Shown): Shown {
  const { trace, causes, violatedAt } = shown;
  const last = Math.max(violatedAt ?? Infinity, ...causes);
  if (last >= trace.events.length - 1 || !wordsOf(trace).endsAtViolation) return shown;
  return { ...shown, trace: { ...trace, events: trace.events.slice(0, last + 1) } };
}

/** As it is exported; null for a typical schedule, which proves nothing. */
export function takenAlong(execution: Execution, of: Pick<Taken, 'kata' | 'suite'>): Taken | null {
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

/** The viewer's address. `submission`: its id; `name`: the rule's id, or what `crash` and `sample` are called. */
export const executionPath = (submission: string, name: string): string =>
  `/submissions/${submission}/executions/${encodeURIComponent(name)}`;
