/** The hidden suite: the rules and schedules that all elections share, and ZooKeeper's own. */
import { electionSuite } from '#content/families/election/suite/election-suite.ts';
import { zooKeeper } from '../world/coordination.ts';
import world from '../world/index.ts';
import { noHerd, onlyEphemeralChildren } from './rules.ts';
import { schedules } from './schedules.ts';
import { checks } from './step-checks.ts';
import { samples } from './step-samples.ts';

const { suite, rules } = electionSuite({
  world,
  on: zooKeeper,
  calls: ['connect', 'ping', 'setWatches', 'create', 'exists', 'getData', 'getChildren', 'delete', 'close'],
  rules: { tied: onlyEphemeralChildren, others: [noHerd] },
  schedules,
  checks,
  samples,
});

export { rules };
export default suite;
