/** Sums up a verdict for a list, in the words that the verdict itself opens with. */
import { readRules, type RuleWords } from '#content/kata-files/read-rules.ts';
import { partOnly, titleFromId } from '#content/words/verdict-titles.ts';
import type { SubmissionRow } from '#contract/job/submit.ts';
import { shownOutcome } from '#contract/verdict/shown-outcome.ts';
import { notStartedSentence } from '#contract/verdict/stages.ts';
import type { StageResult, Verdict } from '#contract/verdict/verdict.ts';

/** The few fields of a verdict that a list reads. */
export interface Gist {
  outcome: Verdict['kind'] | null;
  part: string | null;
  unfinished: true | null;
  stages: StageResult[] | null;
  /** The id of the harm, or else of the first violation, and the title that the verdict stores for it. */
  rule: string | null;
  title: string | null;
}

/** `rules`: the kata's rules today, for a verdict that stores no titles. */
export function summaryOf(gist: Gist, rules: readonly RuleWords[] = []): Pick<SubmissionRow, 'shown' | 'summary'> {
  const { outcome, part, unfinished, stages, rule, title } = gist;
  if (outcome !== null && unfinished && stages)
    return { shown: shownOutcome({ kind: outcome, unfinished, stages }), summary: notStartedSentence(stages) };
  if (outcome === 'passed' && part !== null) return { shown: outcome, summary: `Covers ${partOnly(part)}` };
  if (rule === null) return { shown: outcome, summary: null };
  return { shown: outcome, summary: title ?? rules.find(({ id }) => id === rule)?.title ?? titleFromId(rule) };
}

/** Older verdicts store no titles. Reads today's rules, by kata, only if one of `gists` needs them. */
export const rulesForUntitled = async (gists: readonly Omit<Gist, 'outcome'>[]): ReturnType<typeof readRules> =>
  gists.some(({ rule, title, unfinished }) => rule && !title && !unfinished) ? readRules() : {};
