/** The judge's side of every folder kata. */
import type { Description } from '#contract/folder/description.ts';
import { searchBudget } from '#contract/folder/limits.ts';
import { goalStages, stagesFor } from '#contract/folder/stages.ts';
import type { FolderCheck } from '#contract/folder/steps.ts';
import type { RunResult, SessionResult } from '#contract/judge/judge-session.ts';
import type { Steps } from '#grader/check/steps.ts';
import { scenario } from '#grader/kit/scenario/scenario.ts';
import type { Stage, StepCheck } from '#grader/kit/stages.ts';
import { defineSuite, type KitSuite } from '#grader/kit/suite.ts';
import { clusterOf, type Schedule } from './cluster.ts';
import { stepSample } from './one-fault.ts';
import { quotasFor } from './quotas.ts';
import { withScenes } from './run.ts';
import { keepsRoundsApart, schedulesOfCheck } from './schedules/of-check.ts';
import { sceneSchedules } from './schedules/scenes.ts';

/** `checks` is absent if the folder has no steps. */
export default function suiteOf(description: Description, checks?: readonly FolderCheck[]): KitSuite {
  const { plan, world, link, stageIndex, costs } = clusterOf(description);
  const cluster = scenario(plan);
  const plays = (schedules: readonly Schedule[]) => schedules.map((schedule) => cluster.playOf(schedule));
  const scenes = sceneSchedules(description);
  const playable = (check: FolderCheck): StepCheck => ({
    plays: () => plays(schedulesOfCheck(description, check)),
    rules: check.rules,
    ...(check.requests !== undefined && { admits: keepsRoundsApart }),
  });
  const stageWith = (id: string, title: string): Stage<Schedule> => {
    const own = checks?.filter(({ stage }) => stage === id);
    const last = own?.find(({ isLast }) => isLast);
    const earlier = own?.filter((check) => check !== last);
    return {
      id,
      title,
      scenarios: [cluster],
      checks: earlier?.map(playable),
      lastCheck: last && playable(last),
      samples: earlier && [...earlier, undefined].map((check) => stepSample(description, id, check)),
    };
  };
  const faultStages = stagesFor(description.faults).map(({ id, title }, index): Stage<Schedule> => {
    const brings = (schedule: Schedule): boolean => stageIndex(schedule) === index;
    const quotas: Stage['quotas'] = (random) =>
      quotasFor(description, index, scenes.filter(brings), random).map(({ schedules, ...quota }) => ({
        ...quota,
        plays: plays(schedules),
      }));
    // Quotas forgive rare bugs, which are just what an author's starter may hold.
    return { ...stageWith(id, title), brings, ...(!description.ownStarter && { quotas }) };
  });
  const goals = goalStages(description.rules).map(({ id, title, rule }) => ({
    ...stageWith(id, title),
    rules: [rule],
  }));
  const suite = defineSuite({
    ...world,
    isSeededOnly: true,
    isThorough: description.ownStarter,
    budget: searchBudget,
    eventsAfterFailure: 20_000,
    scenarios: [cluster],
    stages: [...faultStages, ...goals],
    rules: plan.rules,
  });
  return {
    ...suite,
    link,
    *running(program, options): Steps<RunResult> {
      return yield* withScenes(yield* suite.running(program, options), description, program, plays(scenes));
    },
    open(program, options) {
      const session = suite.open(program, options);
      return {
        ...session,
        *concluding(): Steps<SessionResult> {
          const explored = costs();
          const result = yield* session.concluding();
          return result.kind === 'explored' ? { ...result, ...explored } : result;
        },
      };
    },
  };
}
