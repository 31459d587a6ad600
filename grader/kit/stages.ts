/**
 * A kata's stages, and how each fared.
 *
 * Stages that list the same scenarios form a ladder, in which each holds only if those before it do. A breach belongs to
 * the latest of its schedule's, its rule's and its finding's stage. Shrinking has no say, so it cannot change a grade.
 *
 * A ladder may end in goals, which each have one rule. A goal needs the ladder, but no other goal. Its breach does not
 * end the search, because the other stages still need all of that.
 */
import type { SessionStage } from '#contract/judge/judge-session.ts';
import { isGoal } from '#contract/verdict/stages.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import type { Finding } from '../check/finding.ts';
import type { Random } from '../sim/random.ts';
import type { Play, Scenario } from './scenario/scenario.ts';
import type { WorldStage } from './world/started.ts';

/** A stage, with what judges it. */
export interface Stage<Schedule = unknown> extends WorldStage {
  /** The scenarios that play it. A rule may serve several stages. */
  scenarios?: readonly Scenario[];
  /**
   * In a ladder: whether a schedule has something that this stage introduces. A schedule belongs to the last stage that
   * says so, or else to the first. Shrunk schedules are asked too, and may not move to a later stage.
   */
  brings?(schedule: Schedule, scenario: string): boolean;
  /** In a ladder: the ids of the rules that no earlier stage demands. */
  rules?: readonly string[];
  /** It stands for its whole ladder: it breaks with any earlier stage. Until it is started, those are not reached. */
  whole?: true;
  /** The ids of its static rules. */
  staticRules?: readonly string[];
  /** The ids of stages without which its scenarios cannot be played. */
  needs?: readonly string[];
  /** One for each of its steps but the last, in steps.md's order. A kata has steps if any stage has this list. */
  checks?: readonly StepCheck[];
  /** What its last step asks besides that the stage holds, because the search seldom finds that mistake so early. */
  lastCheck?: StepCheck | undefined;
  /** By step: what shows it once it has passed. Default: its check. See step-sample.ts. */
  samples?: readonly StepSample[] | undefined;
  /** What earns its share although it does not hold: see earned-stages.ts. All stages of a ladder have this, or none. */
  quotas?(random: Random): readonly Quota[];
}

/** At least `heldMin` of `count` executions must break no required rule. If fewer count, the same fraction must. */
export interface Quota {
  /** In order, with spares for those that do not count. */
  plays: readonly Play[];
  count: number;
  heldMin: number;
  /** Whether an execution held only because the program had nothing to do. Such a one does not count. */
  isIdle?(observed: unknown): boolean;
}

/** What a step asks, although its stage does not hold yet. Every right program must pass it. */
export interface StepCheck extends Pick<WorldStage, 'started'> {
  /** A few small schedules of the suite's scenarios, the plainest first. */
  plays(): readonly Play[];
  /** Set if their data would fit several scenarios: a directed schedule of theirs, whose seed then tells a replay. */
  origin?: Play | undefined;
  /** Whether a shrunk execution needs no later step either, like the one that failed. Default: all in its stage. */
  admits?(smaller: unknown, original: unknown): boolean;
  /** The ids of the rules that they must keep, causes first. */
  rules: readonly string[];
}

/** Where to find a short execution in which a program does what a step has brought. */
export interface StepSample<Schedule = unknown> {
  /** Of the stage's first scenario, the best first. If none of them shows it, the step's check may. */
  schedules?: readonly Schedule[];
  /** Replaces the scenario's `trace`, if that lacks the new thing. It must have the same events. */
  trace?(observed: unknown): Trace;
  /** The index of the event with which it has happened, or -1 if it never does. Default: the last. */
  until?: ((trace: Trace) => number) | undefined;
}

/** Throws unless each scenario has a stage, and each stage or rule that a stage names exists. A suite may have none. */
export function checkStages(stages: readonly Stage[], scenarios: readonly Scenario[]): void {
  if (stages.length === 0) return;
  for (const { id, plan } of scenarios)
    if (!stages.some((stage) => plays(stage, plan))) throw new Error(`scenario ${id} belongs to no stage`);
  for (const need of stages.flatMap(({ needs = [] }) => needs))
    if (!stages.some(({ id }) => id === need)) throw new Error(`stage ${need} is needed but not listed`);
  for (const stage of stages)
    for (const rule of [stage, ...(stage.checks ?? [])].flatMap(({ rules = [] }) => rules))
      if (!stage.scenarios?.some(({ rules }) => rules.some(({ id }) => id === rule)))
        throw new Error(`stage ${stage.id} names rule ${rule}, which its scenarios never check`);
}

/** The index of the stage that a schedule belongs to, or its breach of a rule. Without stages it is 0. */
export function stageOf(
  stages: readonly Stage[],
  { plan, schedule }: Play,
  rule = '',
  finding?: Pick<Finding, 'stage'>,
): number {
  const first = stages.findIndex((stage) => plays(stage, plan));
  const last = stages.findLastIndex(
    (stage) => plays(stage, plan) && (stage.rules?.includes(rule) || stage.brings?.(schedule, plan.id)),
  );
  const named = stages.findIndex(({ id }) => id === finding?.stage);
  return Math.max(0, first, last, named);
}

export const goalRules = (stages: readonly Stage[]): Set<string> =>
  new Set(stages.flatMap(({ id, rules = [] }) => (isGoal(id) ? rules : [])));

export interface StageSheet {
  /** The scenarios to leave out. */
  unplayed: ReadonlySet<Play['plan']>;
  /** The index of the stage that each required rule's finding breaks, without goals. It records nothing. */
  brokenBy(play: Play, findings: ReadonlyMap<string, Finding>): number[];
  /** Records an explored schedule. */
  note(play: Play, findings: ReadonlyMap<string, Finding>): void;
  /** `stage` is an id, if the crash belongs to a later stage than its schedule. */
  noteCrash(play: Play, stage?: string): void;
  /** Records a schedule that could not be judged, so that its stage does not hold. */
  noteUnjudged(play: Play): void;
  /** The index of the first broken stage that is no goal, or Infinity. */
  firstBroken(): number;
  results(): SessionStage[];
}

/** Follows a session's stages. A stage holds once all its directed schedules are played, and none has broken it. */
export function stageSheet(
  stages: readonly Stage[],
  unstarted: ReadonlyMap<string, string>,
  bonus: ReadonlySet<string>,
): StageSheet {
  const isPlayed = ({ id, needs = [] }: Stage): boolean => ![id, ...needs].some((one) => unstarted.has(one));
  const unplayed = new Set(stages.filter((stage) => !isPlayed(stage)).flatMap(plansOf));
  const scenarios = new Set(stages.flatMap((stage) => stage.scenarios ?? []));
  const waiting = new Set([...scenarios].flatMap(({ directed }) => directed));
  const broken = new Set<number>();
  const goals = goalRules(stages);
  const brokenGoals = new Set<string>();

  function outcomeOf(stage: Stage, index: number, untried: ReadonlySet<number>): SessionStage['outcome'] {
    if (unstarted.has(stage.id)) return 'not-started';
    if (stage.rules?.some((rule) => brokenGoals.has(rule))) return 'broken';
    const ladder = ladderUpTo(stages, index);
    if (ladder.some((step) => broken.has(step))) return broken.has(index) || stage.whole ? 'broken' : 'not-reached';
    const isSkipped = !isPlayed(stage) || plansOf(stage).some((plan) => unplayed.has(plan));
    return isSkipped || ladder.some((step) => untried.has(step)) ? 'not-reached' : 'held';
  }

  const brokenBy: StageSheet['brokenBy'] = (play, findings) =>
    [...findings]
      .filter(([id]) => !bonus.has(id) && !goals.has(id))
      .map(([id, finding]) => stageOf(stages, play, id, finding));

  return {
    unplayed,
    brokenBy,
    note(play, findings) {
      waiting.delete(play);
      for (const stage of brokenBy(play, findings)) broken.add(stage);
      for (const rule of goals) if (findings.has(rule)) brokenGoals.add(rule);
    },
    noteCrash(play, stage) {
      waiting.delete(play);
      broken.add(stageOf(stages, play, '', { stage }));
    },
    noteUnjudged: (play) => void waiting.add(play),
    firstBroken: () => Math.min(...broken),
    results() {
      const untried = new Set([...waiting].map((play) => stageOf(stages, play)));
      return stages.map((stage, index) => {
        const { id, title, staticRules } = stage;
        return {
          id,
          title: unstarted.get(id) ?? title,
          outcome: outcomeOf(stage, index, untried),
          ...(staticRules && { staticRules }),
        };
      });
    },
  };
}

/** The indices of this stage and of the earlier ones that share a scenario with it. */
function ladderUpTo(stages: readonly Stage[], last: number): number[] {
  const plans = plansOf(stages[last]!);
  return stages.flatMap((stage, index) => (index <= last && plans.some((plan) => plays(stage, plan)) ? [index] : []));
}

const plansOf = ({ scenarios = [] }: Stage): Play['plan'][] => scenarios.map(({ plan }) => plan);

const plays = ({ scenarios = [] }: Stage, wanted: Play['plan']): boolean =>
  scenarios.some(({ plan }) => plan === wanted);
