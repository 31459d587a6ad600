/** The suite for payments on DynamoDB: all that payments share, with the table's own rules and schedules. */
import { letsTheKeyExpire } from '#content/families/payments/suite/step-checks.ts';
import { variantSuite } from '#content/families/payments/suite/variant-suite.ts';
import type { Trouble } from '#content/families/payments/world/schedule.ts';
import { dynamodb } from '../world/dynamodb.ts';
import world from '../world/index.ts';
import { everyItemExpires, noAnswerFromStaleRead, ownWriteRecognised } from './rules.ts';
import { expiredItems, quickRetries, repeatedWrites, staleReads } from './schedules.ts';

// The site lists as bonuses the rules that a kata exports and does not require.
export { staleClaimRecovered } from '#content/families/payments/suite/rules/takeovers.ts';

export default variantSuite({
  world,
  store: dynamodb,
  rules: { 'calls-as-agreed': [everyItemExpires, noAnswerFromStaleRead, ownWriteRecognised] },
  laterRules: { handler: [everyItemExpires.id] },
  lastChecks: [letsTheKeyExpire, { schedules: quickRetries }],
  directed: [
    ['sent-twice', 'The SDK sends a write twice', repeatedWrites],
    ['stale-reads', 'Reads miss the latest writes', staleReads],
    ['expired-items', 'An expired item is still there, or gone at once', expiredItems],
  ],
  troubles(random, requests) {
    const troubles: Trouble[] = [];
    if (random.chance(0.5))
      troubles.push({
        kind: 'sent-twice',
        request: random.below(requests),
        nth: random.below(3),
        ms: random.pick([8, 100, 2_000]),
      });
    if (random.chance(0.5)) troubles.push({ kind: 'stale-reads', writes: random.pick([1, 2, 9]) });
    if (random.chance(0.3)) troubles.push({ kind: 'prompt-deletion' });
    return troubles;
  },
});
