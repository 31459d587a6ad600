/** What the pane and the viewer show of a run or a replay. */
import { counted } from '#contract/text/counted.ts';
import type { Execution } from '#contract/verdict/execution.ts';
import type { RunOutcome, RunSummary } from '#contract/verdict/run-report.ts';
import { answerOf } from './replay-words.ts';

export const summaryOf = ({ summary, trace }: Extract<RunOutcome, { kind: 'ran' }>): RunSummary =>
  summary ?? { outcome: 'fine', headline: 'Ran', message: `${counted(trace.events.length, 'event')}.`, causes: [] };

/** Null if there is nothing to step through. */
export function executionIn(report: RunOutcome): Execution | null {
  if (report.kind === 'ran')
    return report.trace.events.length > 0 ? { kind: 'run', trace: report.trace, summary: summaryOf(report) } : null;
  if (report.kind !== 'replayed') return null;
  const { found } = report;
  switch (found.kind) {
    case 'broken': {
      const { violation } = found;
      return violation.counterexample.schedule.length > 0 && !violation.budget
        ? { kind: 'violation', violation }
        : null;
    }
    case 'crashed': {
      const { error, line, counterexample } = found;
      return counterexample ? { kind: 'crash', error, line, counterexample } : null;
    }
    case 'nothing': {
      if (!found.trace?.events.length) return null;
      const { heading: headline, sentence: message } = answerOf(report);
      return { kind: 'run', trace: found.trace, summary: { outcome: 'fine', headline, message, causes: [] } };
    }
  }
}
