/** Merges the findings of a kata's static checks into the ending that the sandbox reached. */
import type { SessionStage } from '#contract/judge/judge-session.ts';
import type { StaticFinding, StaticRule } from '#contract/judge/static-checks.ts';
import { chooseLead } from '#contract/verdict/lead.ts';
import type { RuleResult, Violation } from '#contract/verdict/verdict.ts';
import { violationWithoutExecution } from '#contract/verdict/violations.ts';
import type { Ending } from '../endings.ts';
import type { Broken } from '../outcome.ts';
import type { StaticOutcome } from './static-checker.ts';

/** Adds the static findings to a pass, a failure or an unfinished verdict. Any other ending stays as it is. */
export function withStaticFindings(
  ending: Ending,
  statics: Exclude<StaticOutcome, Broken> | undefined,
  seed: number,
): Ending {
  if (!statics || (ending.kind !== 'passed' && ending.kind !== 'failed' && !ending.unfinished)) return ending;
  if (statics.kind === 'exhausted') return statics;
  const found = statics.findings
    .filter(({ invariant }) => isStarted(ending, invariant))
    .map((finding) => violationWithoutExecution(finding, seed));
  if (found.length === 0) return ending;
  if (ending.kind === 'passed') {
    const { bonus: _, bonusViolations, sample: __, ...tally } = ending;
    return { ...tally, kind: 'failed', violations: [...found, ...bonusViolations] };
  }
  // A real failure replaces the signs that the verdict was unfinished.
  const { unfinished, ...failed } = ending;
  const before = ending.kind === 'failed' && !unfinished ? ending.violations : [];
  return { ...failed, kind: 'failed', violations: [...before, ...found] };
}

/**
 * Adds the static rules to the ending's list of rules, if it has one, and to the outcomes of their stages. `findings`
 * is null if the checks did not run.
 */
export function withStaticRules(
  ending: Ending,
  staticRules: readonly StaticRule[],
  findings: readonly StaticFinding[] | null,
): Ending {
  if (!('rules' in ending) || !ending.rules) return ending;
  const outcomeOf = (id: string): RuleResult['outcome'] => {
    if (findings === null || !isStarted(ending, id)) return 'not-reached';
    return findings.some(({ invariant }) => invariant === id) ? 'broken' : 'held';
  };
  const checked = ({ staticRules: ids = [], ...stage }: SessionStage): SessionStage => {
    const outcomes = ids.map(outcomeOf);
    if (outcomes.includes('broken')) return { ...stage, outcome: 'broken' };
    return stage.outcome === 'held' && outcomes.includes('not-reached') ? { ...stage, outcome: 'not-reached' } : stage;
  };
  const added = staticRules.map(({ id, title }) => ({ id, title, bonus: false, outcome: outcomeOf(id) }));
  const stages = ending.stages?.map(checked);
  const whole = { ...ending, rules: [...ending.rules, ...added], ...(stages && { stages }) };
  if (whole.kind !== 'failed' || whole.unfinished) return whole;
  return { ...whole, violations: staged(whole.violations, staticRules, ending.stages) };
}

/** Gives each static violation its headline and stage, and chooses the lead again. */
function staged(
  violations: readonly Violation[],
  staticRules: readonly StaticRule[],
  stages: readonly SessionStage[] = [],
): Violation[] {
  const all = violations.map(({ lead: _, ...violation }) => {
    const rule = staticRules.find(({ id }) => id === violation.invariant);
    if (!rule) return violation;
    const stage = stages.find((one) => one.staticRules?.includes(rule.id));
    return { ...violation, headline: rule.headline, stage: stage?.id };
  });
  const lead = chooseLead(all, stages);
  return all.map((violation) => (violation === lead ? { ...violation, lead: true } : violation));
}

/**
 * Drops the stages from a replay's ending, once the static checks have used them. The replay of a static rule is an
 * ordinary session of one schedule. It passes if that schedule and the rule held, even while a stage is not started.
 */
export function asReplay(ending: Ending, rule: string | undefined): Ending {
  if (ending.kind !== 'failed' || !ending.unfinished) return { ...ending, stages: undefined };
  const held = ending.rules?.some(({ id, outcome }) => id === rule && outcome === 'held');
  if (!held || ending.schedules === 0) return ending;
  const { violations, stages: _, unfinished: __, ...tally } = ending;
  return { ...tally, kind: 'passed', bonus: [], bonusViolations: [], sample: violations[0]!.counterexample.trace };
}

/** Whether the learner has started the stage of this static rule. */
const isStarted = ({ stages = [] }: Ending, rule: string): boolean =>
  !stages.some(({ outcome, staticRules }) => outcome === 'not-started' && staticRules?.includes(rule));
