/** Small verdicts with a list of rules, for tests. */
import type { BudgetReport } from '../verdict/budget.ts';
import type { RuleResult, StageResult, Verdict, Violation } from '../verdict/verdict.ts';

export const ruleThat = (outcome: RuleResult['outcome'], id: string, bonus = false): RuleResult => ({
  id,
  title: `Title of ${id}`,
  bonus,
  outcome,
});

const provenance = (rules: RuleResult[]) => ({
  kata: 'logical-clocks',
  suite: '0123456789ab',
  seed: 7,
  schedules: 1_000,
  events: 9_000,
  elapsedMs: 400,
  traceHash: '',
  coverage: {},
  invariants: rules.filter(({ bonus }) => !bonus).length,
  rules,
});

const violationOf = (invariant: string, bonus: boolean): Violation => ({
  invariant,
  bonus,
  message: 'It went wrong.',
  counterexample: {
    seed: 7,
    schedule: [],
    violatedAt: 0,
    causes: [0],
    shrunkFrom: 1,
    trace: { nodes: 1, events: [{ at: 0, node: 0, kind: 'local', state: {} }] },
  },
});

export function passedWith(rules: RuleResult[]): Extract<Verdict, { kind: 'passed' }> {
  const bonuses = rules.filter(({ bonus }) => bonus);
  return {
    ...provenance(rules),
    kind: 'passed',
    bonus: bonuses.filter(({ outcome }) => outcome !== 'broken').map(({ id }) => id),
    bonusViolations: bonuses.filter(({ outcome }) => outcome === 'broken').map(({ id }) => violationOf(id, true)),
    sample: { nodes: 1, events: [] },
  };
}

/** `shown`: ids of the rules that have a counterexample. */
export const failedWith = (rules: RuleResult[], shown: string[]): Extract<Verdict, { kind: 'failed' }> => ({
  ...provenance(rules),
  kind: 'failed',
  violations: shown.map((id) => violationOf(id, false)),
});

/** The verdict as a folder kata's, in which the first `earned` stages earn their share. */
export const earning = <Staged extends Verdict & { stages?: StageResult[] | undefined }>(
  earned: number,
  verdict: Staged,
): Staged => ({ ...verdict, stages: verdict.stages?.map((stage, index) => ({ ...stage, earns: index < earned })) });

/** The first `held` of three stages hold. The `broken` rules break the next, and the last of them leads. */
export function failedAt(
  held: number,
  broken: string[],
  others: RuleResult[] = [],
): Extract<Verdict, { kind: 'failed' }> {
  const titles = ['Calm', 'Crashes', 'Restarts'];
  const verdict = failedWith([...broken.map((id) => ruleThat('broken', id)), ...others], broken);
  return {
    ...verdict,
    stages: titles.map((title, index) => ({ id: title, title, outcome: index < held ? 'held' : 'broken' })),
    violations: verdict.violations.map((violation) => ({
      ...violation,
      headline: `Headline of ${violation.invariant}`,
      stage: titles[held],
      ...(violation.invariant === broken.at(-1) && { lead: true }),
    })),
  };
}

/** The steps of `failedAt`'s stages are `perStage`, and this many of them pass. A check that fails breaks rule `step`. */
export function failedAtStep(passed: number, perStage = [3, 1, 1]): Extract<Verdict, { kind: 'failed' }> {
  const stages = perStage.flatMap((count, stage) => Array.from({ length: count }, () => stage));
  const stage = stages[passed]!;
  const verdict = failedAt(stage, ['later']);
  const violation = { ...violationOf('step', false), headline: 'Headline of step' };
  const shortfall = stages[passed + 1] === stage && { shortfall: { kind: 'violation' as const, violation } };
  const within = { stage: verdict.stages![stage]!.id, held: passed - stages.indexOf(stage), ...shortfall };
  return { ...verdict, steps: { perStage, within } };
}

/** Two faults' stages and then the goals A, B…, with these outcomes. */
export const stagesWithGoals = (...outcomes: StageResult['outcome'][]): StageResult[] =>
  outcomes.map((outcome, index) => {
    const title = ['calm', 'loss'][index] ?? 'AB'[index - 2]!;
    return { id: index < 2 ? title : `goal-${title.toLowerCase()}`, title, outcome, earns: outcome === 'held' };
  });

/** Each of the nodes has sent 100 times its id, and the first two are servers. */
export const overBudget = (nodes: number): BudgetReport => ({
  rule: 'a',
  title: 'Few messages',
  cost: 'messages',
  per: 'node',
  max: 150,
  used: 100 * nodes,
  scene: 'A busy second',
  nodes: Array.from({ length: nodes }, (_, index) => ({
    id: index + 1,
    group: index < 2 ? 'servers' : 'caches',
    used: 100 * (index + 1),
  })),
  overTime: [0, 500, 1_000].map((at) => ({ at, used: (at * nodes) / 10 })),
});

/** All holds but goal A, which is this budget. */
export function failedByBudget(budget: BudgetReport): Extract<Verdict, { kind: 'failed' }> {
  const verdict = failedWith([ruleThat('broken', 'a')], ['a']);
  const violations = verdict.violations.map((violation) => ({ ...violation, stage: 'goal-a', budget }));
  return { ...verdict, violations, stages: stagesWithGoals('held', 'held', 'broken', 'held') };
}
