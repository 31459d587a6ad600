/** The suite for payments on Redis: all that payments share, with a failover's rules and schedules. */
import { letsTheKeyExpire } from '#content/families/payments/suite/step-checks.ts';
import { variantSuite } from '#content/families/payments/suite/variant-suite.ts';
import world from '../world/index.ts';
import { redis } from '../world/redis.ts';
import { answerSurvivesFailover, failoverChargedOnce, givenFailovers } from './rules.ts';
import { failovers } from './schedules.ts';

// The site lists as bonuses the rules that a kata exports and does not require.
export { staleClaimRecovered } from '#content/families/payments/suite/rules/takeovers.ts';

export default variantSuite({
  world,
  store: redis,
  rules: { 'crash-charged-once': [failoverChargedOnce], 'replay-repeats-the-answer': [answerSurvivesFailover] },
  adapt: givenFailovers,
  lastChecks: [letsTheKeyExpire],
  directed: [['failovers', 'A failover undoes the latest writes', failovers]],
  troubles(random, requests) {
    if (random.chance(0.5)) return [];
    const [on, nth] = random.chance(0.3) ? (['charge', 0] as const) : (['store', random.below(4)] as const);
    return [{ kind: 'failover', request: random.below(requests), on, nth, writes: random.pick([1, 2, 9]) }];
  },
});
