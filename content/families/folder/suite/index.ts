/** The judge's side of every folder kata. */
import type { Description } from '#contract/folder/description.ts';
import { searchBudget } from '#contract/folder/limits.ts';
import { stagesFor } from '#contract/folder/stages.ts';
import type { FolderCheck } from '#contract/folder/steps.ts';
import type { SessionResult } from '#contract/judge/judge-session.ts';
import type { Steps } from '#grader/check/steps.ts';
import { scenario } from '#grader/kit/scenario/scenario.ts';
import type { StepCheck } from '#grader/kit/stages.ts';
import { defineSuite, type KitSuite } from '#grader/kit/suite.ts';
import { clusterOf, type Schedule } from './cluster.ts';
import { quotasFor } from './quotas.ts';
import { schedulesOfCheck } from './schedules/of-check.ts';
import { stageOf } from './schedules/stages.ts';

/** `checks` is absent if the folder has no steps. */
export default function suiteOf(description: Description, checks?: readonly FolderCheck[]): KitSuite {
  const { plan, world, link, cost } = clusterOf(description);
  const cluster = scenario(plan);
  const stepCheckOf = (check: FolderCheck): StepCheck => ({
    plays: () => schedulesOfCheck(description, check).map((schedule) => cluster.playOf(schedule)),
    rules: check.rules,
  });
  const suite = defineSuite({
    ...world,
    isSeededOnly: true,
    budget: searchBudget,
    eventsAfterFailure: 20_000,
    scenarios: [cluster],
    stages: stagesFor(description.faults).map(({ id, title }, index) => ({
      id,
      title,
      scenarios: [cluster],
      brings: (schedule: Schedule) => stageOf(schedule, description.faults) === index,
      checks: checks?.filter(({ stage }) => stage === id).map(stepCheckOf),
      quotas: (random) =>
        quotasFor(description, index, random).map(({ schedules, ...quota }) => ({
          ...quota,
          plays: schedules.map((schedule) => cluster.playOf(schedule)),
        })),
    })),
    rules: plan.rules,
  });
  return {
    ...suite,
    link,
    open(program, options) {
      const session = suite.open(program, options);
      return {
        ...session,
        *concluding(): Steps<SessionResult> {
          const explored = cost();
          const result = yield* session.concluding();
          return result.kind === 'explored' && explored ? { ...result, cost: explored } : result;
        },
      };
    },
  };
}
