/** A kata's stages: which of them a learner has started, and how each one fared. */
import type { Guest, SessionStage } from '../../contract/judge-session.ts';
import { isSteps, type Steps } from '../check/steps.ts';
import type { Outcome, Play, Scenario } from './scenario.ts';
import { Crash, type Subject } from './subject.ts';

/** A half-written stage counts as not started, under the title of the part that is `missing`. */
export type Started = boolean | { missing: string };

/** One step of a kata that gives credit on the way. */
export interface Stage {
  id: string;
  /** Code is in backticks. */
  title: string;
  /** The scenarios that play it. Each scenario belongs to one stage, but a rule may serve several. */
  scenarios?: readonly Scenario[];
  /** The ids of its static rules. */
  staticRules?: readonly string[];
  /** The ids of stages without which its scenarios cannot be played. */
  needs?: readonly string[];
  /**
   * False while the learner has left this step as the starter had it. Answer false only on evidence that no right
   * program can give. Default, and if it throws a `Crash`: started.
   */
  started?(subject: Subject): Started | Steps<Started>;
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

/**
 * The titles of the stages that are not started, by id. Asking records nothing, and every later execution reseeds the
 * guest.
 */
export function* unstartedOf(
  stages: readonly Stage[],
  { guest, subject, seed }: { guest: Guest; subject: Subject; seed: number },
): Steps<ReadonlyMap<string, string>> {
  const unstarted = new Map<string, string>();
  for (const stage of stages) {
    if (!stage.started) continue;
    guest.reseed(seed);
    try {
      const asked = stage.started(subject);
      const answer = isSteps(asked) ? yield* asked : asked;
      if (answer !== true) unstarted.set(stage.id, answer === false ? stage.title : answer.missing);
    } catch (error) {
      // The stage's own schedules will meet this crash again, and explain it.
      if (!(error instanceof Crash)) throw error;
    }
  }
  return unstarted;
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
