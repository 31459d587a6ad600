/** How each of a kata's stages fared. */
import type { SessionStage } from '#contract/judge/judge-session.ts';
import type { Outcome, Play, Scenario } from './scenario/scenario.ts';
import type { WorldStage } from './world/started.ts';

/** One of the world's stages, with what judges it. */
export interface Stage extends WorldStage {
  /** The scenarios that play it. Each scenario belongs to one stage, but a rule may serve several. */
  scenarios?: readonly Scenario[];
  /** The ids of its static rules. */
  staticRules?: readonly string[];
  /** The ids of stages without which its scenarios cannot be played. */
  needs?: readonly string[];
}

/** Throws unless each scenario has exactly one stage, and each needed stage exists. A suite may have no stages. */
export function checkStages(stages: readonly Stage[], scenarios: readonly Scenario[]): void {
  if (stages.length === 0) return;
  for (const { id, plan } of scenarios) {
    const count = stages.filter((stage) => plansOf(stage).includes(plan)).length;
    if (count !== 1) throw new Error(`scenario ${id} belongs to ${count} stages, not to one`);
  }
  for (const need of stages.flatMap(({ needs = [] }) => needs))
    if (!stages.some(({ id }) => id === need)) throw new Error(`stage ${need} is needed but not listed`);
}

export interface StageSheet {
  /** The scenarios to leave out. */
  unplayed: ReadonlySet<Play['plan']>;
  /** Records an explored schedule. */
  note(play: Play, outcome: Outcome): void;
  results(): SessionStage[];
}

/** Follows a session's stages. A stage holds once all its directed schedules are played, and none has broken it. */
export function stageSheet(
  stages: readonly Stage[],
  unstarted: ReadonlyMap<string, string>,
  bonus: ReadonlySet<string>,
): StageSheet {
  const isPlayed = ({ id, needs = [] }: Stage): boolean => ![id, ...needs].some((one) => unstarted.has(one));
  const played = new Map<Play['plan'], number>();
  const broken = new Set<Play['plan']>();
  const outcomeOf = (stage: Stage): SessionStage['outcome'] => {
    if (unstarted.has(stage.id)) return 'not-started';
    if (plansOf(stage).some((plan) => broken.has(plan))) return 'broken';
    const tried = (stage.scenarios ?? []).every(({ plan, directed }) => (played.get(plan) ?? 0) >= directed.length);
    return isPlayed(stage) && tried ? 'held' : 'not-reached';
  };
  return {
    unplayed: new Set(stages.filter((stage) => !isPlayed(stage)).flatMap(plansOf)),
    note({ plan }, outcome) {
      played.set(plan, (played.get(plan) ?? 0) + 1);
      if (outcome.kind === 'crashed') broken.add(plan);
      else for (const id of outcome.findings.keys()) if (!bonus.has(id)) broken.add(plan);
    },
    results: () =>
      stages.map((stage) => {
        const { id, title, staticRules } = stage;
        return {
          id,
          title: unstarted.get(id) ?? title,
          outcome: outcomeOf(stage),
          ...(staticRules && { staticRules }),
        };
      }),
  };
}

const plansOf = ({ scenarios = [] }: Stage): Play['plan'][] => scenarios.map(({ plan }) => plan);
