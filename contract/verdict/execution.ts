/** The executions in a verdict, and their names in the viewer's address. */
import type { BudgetReport } from './budget.ts';
import { leadOf } from './lead.ts';
import type { RunSummary } from './run-report.ts';
import { passedStepSample, shortfallOf, stepsPassed } from './steps.ts';
import type { Trace } from './trace.ts';
import { type Counterexample, type Verdict, type Violation, violationsOf } from './verdict.ts';

export type Execution =
  /** One rule, broken. */
  | { kind: 'violation'; violation: Violation }
  /** The events up to the moment the submission threw. */
  | { kind: 'crash'; error: string; line?: number; counterexample: Counterexample }
  /** A typical schedule of a submission that passed, or a short one of the last `step` that passed, counted from 1. */
  | { kind: 'sample'; trace: Trace; step?: number }
  /** The visible scenario, or a replay that broke nothing. No verdict has one, so it has no address. */
  | { kind: 'run'; trace: Trace; summary: RunSummary };

/** A violation is named after its rule. These two have no rule. */
export const crashName = 'crash';
export const sampleName = 'sample';
/** The current step's shortfall. No rule's id has an underscore. */
export const stepName = 'current_step';
export const passedStepName = 'passed_step';

/** Null if the verdict has no execution of this name. */
export function executionOf(verdict: Verdict, name: string): Execution | null {
  if (name === stepName) return stepExecutionOf(verdict);
  const trace = name === passedStepName && passedStepSample(verdict);
  if (trace) return { kind: 'sample', trace, step: stepsPassed(verdict)?.passed };
  const violation = violationsOf(verdict).find(({ invariant }) => invariant === name);
  if (violation) return { kind: 'violation', violation };
  if (verdict.kind === 'crashed' && verdict.counterexample && name === crashName)
    return { kind: 'crash', error: verdict.error, line: verdict.line, counterexample: verdict.counterexample };
  return verdict.kind === 'passed' && name === sampleName ? { kind: 'sample', trace: verdict.sample } : null;
}

/** The name of the execution to open first: the one that its verdict opens with. Null if nothing failed. */
export function firstExecution(verdict: Verdict): string | null {
  if (executionOf(verdict, stepName)) return stepName;
  if (verdict.kind === 'failed') return leadOf(verdict)?.invariant ?? null;
  return verdict.kind === 'crashed' && verdict.counterexample ? crashName : null;
}

function stepExecutionOf(verdict: Verdict): Execution | null {
  const shortfall = shortfallOf(verdict);
  if (shortfall?.kind !== 'crash') return shortfall ?? null;
  const { counterexample } = shortfall;
  return counterexample ? { ...shortfall, counterexample } : null;
}

export function traceOf(execution: Execution): Trace {
  if ('trace' in execution) return execution.trace;
  return (execution.kind === 'crash' ? execution : execution.violation).counterexample.trace;
}

/** Undefined unless it broke a budget. Pages then show this report, because the trace has nothing to step through. */
export const budgetIn = (execution: Execution | null): BudgetReport | undefined =>
  execution?.kind === 'violation' ? execution.violation.budget : undefined;
