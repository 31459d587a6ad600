/** Sums up a verdict for a list, in the words that the verdict itself opens with. */
import type { RuleWords } from '#content/kata-files/material.ts';
import { headlineFromTitle, partOnly, titleFromId } from '#content/words/verdict-titles.ts';
import { withoutTypesetting } from '#content/words/visible-text.ts';
import type { SubmissionRow } from '#contract/job/submit.ts';
import { currentStep, failedStepText } from '#contract/verdict/lesson.ts';
import { namedMistakeIn } from '#contract/verdict/named-mistakes.ts';
import { shownOutcome } from '#contract/verdict/shown-outcome.ts';
import { notStartedSentence } from '#contract/verdict/stages.ts';
import { failsAtStep, shortfallOf, shownHeadwayOf, stepsPassed } from '#contract/verdict/steps.ts';
import type { StageResult, StepChecks, Verdict } from '#contract/verdict/verdict.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { showsSteps } from '../access/verdicts.ts';

/** The few fields of a verdict that a list reads. */
export interface Gist {
  outcome: Verdict['kind'] | null;
  part: string | null;
  unfinished: true | null;
  stages: StageResult[] | null;
  /** Only in practice, and without traces. */
  steps?: StepChecks | null;
  /** If so, the summary names the next step, and not what that unwritten step lacks. */
  gainedStep?: boolean;
  /** That of its `Comparison`. Without it, the summary is about the code, and not about the step being written. */
  advance?: number | null;
  /** The violation that it opens with, and the title that it stores for that rule. */
  lead: { rule: string; headline: string | null; title: string | null } | null;
}

/** `leadOf` in SQL, for a gist's `lead`. The query unpacks a verdict's `violations` and `rules` as `v`. */
export const leadColumn = Prisma.sql`(
  select jsonb_build_object('rule', invariant, 'headline', case when cause->'mistake' is not null then cause->>'headline' else headline end, 'title',
    jsonb_path_query_first(v.rules, '$[*] ? (@.id == $rule).title', jsonb_build_object('rule', invariant)))
  from jsonb_to_record(coalesce(
    jsonb_path_query_first(v.violations, '$[*] ? (@.lead == true)'),
    jsonb_path_query_first(v.violations, '$[*] ? (@.harm == true)'),
    v.violations->0)) as opening(invariant text, headline text, cause jsonb)
  where invariant is not null) as lead`;

/** A gist's `steps`. The query unpacks them as `v`, and `attempt` is the id of the submission's attempt. */
export const stepsColumn = (attempt: Prisma.Sql): Prisma.Sql => Prisma.sql`
  case when v.steps is not null and ${showsSteps(attempt)}
    then v.steps #- '{sample}' #- '{within,shortfall,violation,counterexample}' #- '{within,shortfall,counterexample}'
  end as steps`;

/** A gist's `advance`, from a submission's `comparison`. */
export const advanceColumn = Prisma.sql`
  coalesce(comparison #> '{lesson,advance}', comparison #> '{lesson,gain}') as advance`;

type Summary = Pick<SubmissionRow, 'shown' | 'headway' | 'steps' | 'lesson' | 'summary'>;

/** `rules`: the kata's rules today, for a verdict that stores no headlines. */
export function listSummary(gist: Gist, rules: readonly RuleWords[] = []): Summary {
  const result = { ...gist, kind: gist.outcome };
  const whole = summaryWithoutSteps(gist, rules);
  const steps = stepsPassed(result);
  if (steps === null) return whole;
  const shortfall = shortfallOf(result);
  const lack =
    shortfall?.kind === 'violation' ? (namedMistakeIn(shortfall.violation) ?? shortfall.violation).headline : undefined;
  const advance = gist.advance ?? (gist.gainedStep ? 1 : 0);
  const current = currentStep(steps, advance);
  const summary = gist.gainedStep && advance > 0 ? `Step ${current + 1} is next` : lack;
  return {
    ...whole,
    steps,
    lesson: { current, opensOnFailure: advance > 0 && failsAtStep(result) },
    headway: lessonHeadway(result, advance),
    summary: summary === undefined ? whole.summary : withoutTypesetting(summary),
  };
}

/** As `shownHeadwayOf`, but it names the step being written if an earlier one fails. */
export function lessonHeadway(result: Parameters<typeof shownHeadwayOf>[0], advance: number): string | null {
  const steps = stepsPassed(result);
  return steps && advance < 0 ? failedStepText(currentStep(steps, advance), steps.of) : shownHeadwayOf(result);
}

function summaryWithoutSteps(gist: Gist, rules: readonly RuleWords[]): Summary {
  const { outcome, part, unfinished, stages, lead } = gist;
  if (outcome !== null && unfinished && stages)
    return { shown: shownOutcome({ kind: outcome, unfinished, stages }), summary: notStartedSentence(stages) };
  if (outcome === 'passed' && part !== null) return { shown: outcome, summary: `Covers ${partOnly(part)}` };
  if (lead === null) return { shown: outcome, summary: null };
  const today = rules.find(({ id }) => id === lead.rule);
  return {
    shown: outcome,
    headway: shownHeadwayOf({ kind: outcome, stages }),
    // Lists show it where they also show a program's error, through the strict filter.
    summary: withoutTypesetting(
      lead.headline ?? today?.headline ?? headlineFromTitle(lead.title ?? today?.title ?? titleFromId(lead.rule)),
    ),
  };
}
