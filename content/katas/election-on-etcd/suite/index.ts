/** The suite for leader election on etcd: all that elections share, with etcd's own rule and schedules. */
import { electionSuite } from '#content/families/election/suite/election-suite.ts';
import { etcd } from '../world/etcd.ts';
import world from '../world/index.ts';
import { everyKeyHasALease } from './rules.ts';
import { schedules } from './schedules.ts';
import { checks } from './step-checks.ts';
import { samples } from './step-samples.ts';

const { suite, rules } = electionSuite({
  world,
  on: etcd,
  calls: ['leaseGrant', 'leaseKeepAlive', 'leaseRevoke', 'get', 'put', 'delete', 'txn', 'watch'],
  rules: { tied: everyKeyHasALease, others: [] },
  schedules,
  checks,
  samples,
});

export { rules };
export default suite;
