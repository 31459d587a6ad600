/** A verdict plays a step's check only if its stage fails. To try a solution on all of them, this suite has nothing else. */
import type { Description } from '#contract/folder/description.ts';
import type { FolderCheck } from '#contract/folder/steps.ts';
import { scenario } from '#grader/kit/scenario/scenario.ts';
import { defineSuite, type KitSuite } from '#grader/kit/suite.ts';
import { clusterOf } from './cluster.ts';
import { schedulesOfCheck } from './schedules/of-check.ts';

/** Each check is a stage, whose id is its step's number. */
export default function checksAlone(description: Description, checks: readonly FolderCheck[]): KitSuite {
  const { plan, world, link } = clusterOf(description);
  const stages = checks.map((check) => {
    const id = String(check.step);
    const directed = schedulesOfCheck(description, check);
    const rules = plan.rules.filter((rule) => check.rules.includes(rule.id));
    const played = scenario({ ...plan, id, directed, rules, seeded: (random) => random.pick(directed), typical: [] });
    return { id, title: `Step ${id}`, scenarios: [played] };
  });
  const suite = defineSuite({
    ...world,
    scenarios: stages.flatMap(({ scenarios }) => scenarios),
    stages,
    rules: plan.rules.filter(({ id }) => checks.some(({ rules }) => rules.includes(id))),
  });
  return { ...suite, link };
}
