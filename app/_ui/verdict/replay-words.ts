/** Answers "Did my fix help?" from a replay's report. No answer may sound like a pass. */
import type { ReplayReport } from '#contract/verdict/run-report.ts';
import type { Tone } from '../signs/status.tsx';

export interface ReplayAnswer {
  tone: Extract<Tone, 'broken' | 'held' | 'caution'>;
  heading: string;
  /** Code is in backticks. */
  sentence: string;
}

type Replayed = Extract<ReplayReport, { kind: 'replayed' }>;

const noPass = 'One schedule isn’t a pass: submit to try them all.';

export function answerOf(report: ReplayReport): ReplayAnswer {
  if (report.kind === 'unplayable')
    return {
      tone: 'caution',
      heading: 'Can’t play this counterexample',
      sentence: 'The kata has changed since that verdict. Submit your code to get a new one.',
    };
  const { rule, found } = report;
  switch (found.kind) {
    case 'crashed':
      return { tone: 'broken', heading: rule ? 'Runtime error' : 'It still hits an error', sentence: sameSchedule };
    case 'broken':
      if (found.violation.invariant === rule?.id)
        return { tone: 'broken', heading: 'It still breaks', sentence: sameSchedule };
      return {
        tone: 'broken',
        heading: rule ? 'Another rule breaks' : 'A rule breaks',
        sentence: `${whatChanged(rule)} But your code breaks the rule below.`,
      };
    case 'nothing':
      // A rule about the source's text has no execution that could have taken another course.
      if (rule?.outcome === 'not-reached' && found.trace === undefined)
        return {
          tone: 'caution',
          heading: 'Nothing to check',
          sentence: `The judge didn’t check “${rule.title}”, because that part isn’t written.`,
        };
      // A right fix often avoids the rule's situation altogether: with one vote counted once, nobody becomes leader.
      return {
        tone: 'held',
        heading: rule ? 'It no longer breaks here' : 'It no longer hits an error here',
        sentence: `${whatChanged(rule)} ${noPass}`,
      };
  }
}

const sameSchedule = 'The judge tried the same counterexample on the code in your editor.';

function whatChanged(rule: Replayed['rule']): string {
  if (rule === undefined) return 'Your code got through this schedule without an error.';
  return rule.outcome === 'held'
    ? `“${rule.title}” held this time.`
    : `The execution took another course, so “${rule.title}” never came up.`;
}
