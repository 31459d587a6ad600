/** What the viewer opens and shows of a verdict's executions. */
import { wordsOf } from '#content/find-words.ts';
import type { Unfolded } from '#content/words/columns.ts';
import { withMentions } from '#content/words/key-lanes.ts';
import { type Language, languageTraits } from '#contract/language/languages.ts';
import type { Execution } from '#contract/verdict/execution.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import type { Counterexample } from '#contract/verdict/verdict.ts';
import { withCause } from './with-cause.ts';

/**
 * What the viewer shows of an execution. `causes` lists the cited events in the sentence's order.
 */
export interface Shown {
  trace: Trace;
  violatedAt?: number;
  causes: readonly number[];
  /** The lane of the node that is at fault or waiting, if the verdict names it. */
  atFault?: number;
  /** The lanes of the nodes that the sentence mentions. */
  mentioned?: readonly number[];
  /** Where the sentence cites each cause. */
  cited?: readonly number[];
  /** The broken rule's id. With it, the violation's label says what is wrong. */
  rule?: string;
  /** The nodes of a large cluster that the reader follows. */
  unfolded?: Unfolded;
}

export function shownOf(execution: Execution): Shown {
  switch (execution.kind) {
    case 'violation': {
      const { counterexample, cause, invariant, message } = execution.violation;
      return { ...withCause(withMentions(counterexample, message), cause), rule: invariant };
    }
    case 'crash':
      return execution.counterexample;
    case 'sample':
      return { trace: execution.trace, causes: [] };
    case 'run': {
      const { outcome, causes, cited } = execution.summary;
      return { trace: execution.trace, causes, cited, ...(outcome === 'harm' && { violatedAt: Math.max(...causes) }) };
    }
  }
}

/** Drops the events after the violation and its causes, if the kata's words end at the violation. */
export function withoutLaterEvents(shown: Shown): Shown {
  const { trace, causes, violatedAt } = shown;
  const last = Math.max(violatedAt ?? Infinity, ...causes);
  if (last >= trace.events.length - 1 || !wordsOf(trace).endsAtViolation) return shown;
  return { ...shown, trace: { ...trace, events: trace.events.slice(0, last + 1) } };
}

/** The counterexample, if a browser can play on from it in a `steerable` kata. A static rule's has no schedule. */
export function steerableIn(execution: Execution, language: Language): Counterexample | null {
  if ('trace' in execution) return null;
  const { counterexample } = execution.kind === 'violation' ? execution.violation : execution;
  return languageTraits[language].engine.kind === 'javascript' && counterexample.schedule.length > 0
    ? counterexample
    : null;
}

/** The viewer's address. `submission` is an id; `name` is a rule's id, `crashName` or `sampleName`. */
export const executionPath = (submission: string, name: string): string =>
  `/submissions/${submission}/executions/${encodeURIComponent(name)}`;
