/** Says whether a replayed counterexample still breaks. No answer may sound like a pass. */
import type { RunOutcome } from '#contract/verdict/run-report.ts';
import type { Tone } from '../signs/status.tsx';
import { headingOf } from './words.ts';

export interface ReplayAnswer {
  tone: Extract<Tone, 'broken' | 'held' | 'caution'>;
  heading: string;
  /** Code is in backticks. Empty if the heading says it all. */
  sentence: string;
}

type Replayed = Extract<RunOutcome, { kind: 'replayed' }>;

const noPass = 'One execution isn’t a pass: submit to try them all.';

export function answerOf(report: RunOutcome): ReplayAnswer {
  if (report.kind === 'unplayable')
    return {
      tone: 'caution',
      heading: 'Can’t play this counterexample',
      sentence: 'The kata has changed since that verdict. Submit your code to get a new one.',
    };
  if (report.kind !== 'replayed')
    return { tone: report.kind === 'internal-error' ? 'caution' : 'broken', heading: headingOf(report), sentence: '' };
  const { rule, found } = report;
  switch (found.kind) {
    case 'crashed':
      return { tone: 'broken', heading: rule ? 'Runtime error' : 'It still hits an error', sentence: '' };
    case 'broken':
      if (found.violation.invariant === rule?.id) return { tone: 'broken', heading: 'It still breaks', sentence: '' };
      // The other rule may belong to a stage that is still to come, and progress must not look like a setback.
      return {
        tone: found.violation.harm ? 'broken' : 'caution',
        heading: rule ? 'That rule no longer breaks, but another does' : 'The error is gone, but a rule breaks',
        sentence: `${whatChanged(rule)} Submit to see what to fix next.`,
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

/** The report as if only the replayed rule had been checked. */
export function withoutOtherRules<Report extends RunOutcome>(report: Report): Report | Replayed {
  if (report.kind !== 'replayed' || report.found.kind !== 'broken') return report;
  const { invariant, counterexample } = report.found.violation;
  return invariant === report.rule?.id
    ? report
    : { ...report, found: { kind: 'nothing', trace: counterexample.trace } };
}

function whatChanged(rule: Replayed['rule']): string {
  if (rule === undefined) return 'Your code got through this execution without an error.';
  return rule.outcome === 'held'
    ? `“${rule.title}” wasn’t broken this time.`
    : `The execution took another course, so “${rule.title}” never came up.`;
}
