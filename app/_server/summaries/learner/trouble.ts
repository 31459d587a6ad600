/** Illustrates what a learner is stuck on with one submission: the rule, the execution that breaks it, and the code. */
import type { SubmissionItem } from '#content/standing/work.ts';
import type { Stuck } from '#content/trouble/stuck.ts';
import type { Language } from '#contract/language/languages.ts';
import { asLesson } from '#contract/verdict/steps.ts';
import type { Counterexample, Verdict, Violation } from '#contract/verdict/verdict.ts';
import type { Viewer } from '#domain/work/access/reader.ts';
import { visibilityOfSubmission } from '#domain/work/access/visibility.ts';
import { readSourceAndVerdict } from '#domain/work/submission/submission.ts';
import type { TitleOfRule } from '#server/work/submission/rule-titles.ts';

export interface FailedTry {
  kata: string;
  /** The submission's id. */
  submission: string;
  /** Null if it ended without breaking a rule. */
  rule: string | null;
  /** `alike` of the kata's `judged` submissions broke this rule or ended the same way. */
  alike: number;
  judged: number;
}

export interface Trouble extends FailedTry {
  /** The rule's title, with code in backticks. Null if there is no rule. */
  ruleTitle: string | null;
  language: Language;
  source: string;
  /** The source line, from 1: the cause's, if the verdict names one. Null if the judge reported none. */
  line: number | null;
  shown:
    | { kind: 'violation'; violation: Violation }
    | { kind: 'ending'; text: string; counterexample: Counterexample | null };
}

type Try = Pick<SubmissionItem, 'id' | 'kata' | 'outcome' | 'unfinished'> & { rules: readonly string[] };

const isVerdict = (outcome: Try['outcome']): boolean =>
  outcome !== 'queued' && outcome !== 'running' && outcome !== 'internal-error';

/**
 * The newest try at the first problem in `stuck`, or null if nothing is wrong with the code that they last
 * submitted. `tries` is oldest first.
 */
export function failedTryOf(stuck: readonly Stuck[], tries: readonly Try[]): FailedTry | null {
  for (const reason of stuck) {
    const judged = tries.filter(({ kata, outcome }) => kata === reason.kata && isVerdict(outcome));
    const last = judged.at(-1);
    if (last === undefined || last.outcome === 'passed' || last.unfinished) continue;
    const rule = last.rules[0] ?? null;
    const alike = judged.filter(({ rules, outcome, unfinished }) =>
      rule === null ? outcome === last.outcome && !unfinished : rules.includes(rule),
    );
    return { kata: last.kata, submission: last.id, rule, alike: alike.length, judged: judged.length };
  }
  return null;
}

/** Adds the try's source and trace. Null if the viewer may not see them, or the verdict can no longer be parsed. */
export async function selectTrouble(viewer: Viewer, failed: FailedTry, titleOf: TitleOfRule): Promise<Trouble | null> {
  const visibility = await visibilityOfSubmission(viewer, failed.submission);
  if (visibility.kind !== 'shown') return null;
  const { verdict, ...code } = await readSourceAndVerdict(viewer, visibility.work);
  const ruleTitle = failed.rule && titleOf(failed.kata, failed.rule);
  return verdict && { ...failed, ruleTitle, ...code, ...whatWentWrong(asLesson(verdict), failed.rule) };
}

function whatWentWrong(verdict: Verdict, rule: string | null): Pick<Trouble, 'line' | 'shown'> {
  switch (verdict.kind) {
    case 'failed': {
      const violation = verdict.violations.find(({ invariant }) => invariant === rule) ?? verdict.violations[0]!;
      return { line: (violation.cause ?? violation).line ?? null, shown: { kind: 'violation', violation } };
    }
    case 'crashed':
      return ending(verdict.error, verdict.line, verdict.counterexample);
    case 'rejected':
      return ending(verdict.message, verdict.line);
    case 'exhausted':
      return ending(`The code exceeded its ${verdict.resource} limit.`);
    case 'passed':
    case 'internal-error':
      return ending('');
  }
}

const ending = (text: string, line?: number, counterexample?: Counterexample): Pick<Trouble, 'line' | 'shown'> => ({
  line: line ?? null,
  shown: { kind: 'ending', text, counterexample: counterexample ?? null },
});
