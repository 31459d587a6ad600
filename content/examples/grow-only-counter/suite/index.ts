/** The grow-only counter's suite: one scenario and three rules. Hidden from learners. */
import { scenario } from '#grader/kit/scenario/scenario.ts';
import { defineSuite } from '#grader/kit/suite.ts';
import world from '../world/index.ts';
import { type Observed, play } from './play.ts';
import { countsTrackIncrements, mergeTakesMaximum, valueIsSum } from './rules.ts';
import { fromData, duplicated, seeded, smaller, type Schedule } from './schedules.ts';

/** A verdict reports broken rules in this order, so causes come before consequences. */
const rules = [countsTrackIncrements, mergeTakesMaximum, valueIsSum];

const gossip = scenario<Schedule, Observed>({
  id: 'gossip',
  title: 'Nodes count and exchange their counts',
  directed: [duplicated],
  // The percentage of seeded schedules that this scenario gets.
  share: 100,
  seeded,
  play,
  rules,
  smaller,
  // The schedule as a counterexample stores it.
  asData: ({ nodes, steps }) => [{ kind: 'cluster', nodes }, ...steps],
  fromData,
  trace: (observed) => observed,
});

export default defineSuite({
  ...world,
  scenarios: [gossip],
  rules,

  // Opts in to warm isolates. This suite keeps nothing between submissions, so there is nothing to clear.
  reset() {},
});
