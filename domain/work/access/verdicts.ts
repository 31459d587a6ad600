/** What a reader who may see a submission sees of its verdict. Pure. */
import type { SubmissionState } from '#contract/job/progress.ts';
import { rulesOf, violationsOf, type RuleResult, type Verdict } from '#contract/verdict/verdict.ts';
import { Prisma, type Attempt } from '#prisma/generated/client.ts';

/** It also takes a stored verdict that today's schema cannot read. */
export const withoutSteps = <Stored>(verdict: Stored): Stored =>
  typeof verdict === 'object' && verdict !== null && 'steps' in verdict ? { ...verdict, steps: undefined } : verdict;

/** Only practice shows steps, because timed attempts and exams keep the whole task. */
export const withShownSteps = <Stored>(verdict: Stored, attempt: Pick<Attempt, 'mode'>): Stored =>
  attempt.mode === 'practice' ? verdict : withoutSteps(verdict);

/** The same rule as an SQL condition, on the column that holds an attempt's id. */
export const showsSteps = (attempt: Prisma.Sql): Prisma.Sql =>
  Prisma.sql`(select mode from "Attempt" where id = ${attempt}) = 'practice'`;

/**
 * The titles of all rules would spell out the hidden prompt, and so would their ids. Only the rules that the verdict
 * names anyway stay on the list: those with a counterexample, and the bonuses of a pass. The others are counted.
 * Budgets have their rules' titles, so they go too.
 */
export function withoutRules(verdict: Verdict): Extract<SubmissionState, { kind: 'done' }> {
  const rules = rulesOf(verdict);
  if (!rules) return { kind: 'done', verdict };
  const shown = new Set(violationsOf(verdict).map(({ invariant }) => invariant));
  const isNamed = ({ id, bonus }: RuleResult): boolean => shown.has(id) || (bonus && verdict.kind === 'passed');
  const counts = { broken: 0, 'not-reached': 0, held: 0 };
  for (const rule of rules) if (!rule.bonus && !isNamed(rule)) counts[rule.outcome] += 1;
  const named = 'rules' in verdict ? { ...verdict, rules: rules.filter(isNamed) } : verdict;
  const shownVerdict = 'budgets' in named ? { ...named, budgets: undefined } : named;
  return { kind: 'done', verdict: shownVerdict, ruleNotes: { kind: 'withheld', counts } };
}
