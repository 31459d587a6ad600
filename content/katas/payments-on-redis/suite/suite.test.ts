import { testVariant } from '#content/families/payments/suite/testing/variant-tests.ts';
import { redis } from '../world/redis.ts';
import suite from './index.ts';
import { failovers } from './schedules.ts';

testVariant({
  slug: 'payments-on-redis',
  suite,
  store: redis,
  directed: failovers,
  pinned: 'fcc972dc08146163',
  sentences: {
    'stores-over-any-value': 'A failover undid 1 write at 8 ms. Request B stored its success',
    'answer-removes-the-ttl': 'had left the record without a time to live',
    'leaves-an-uncertain-claim': 'set failed at 8 ms, although it had taken effect',
    'lock-name-is-a-valid-key': 'both used the store key "order-81:lock"',
  },
  changes: {
    'uses all ten minutes of tolerance': [null, ['86_400_000', '87_000_000']],
    'keeps its key two seconds too long': ['keys-expire', ['86_400_000', '87_002_000']],
    'frees its key two seconds early': ['keys-live-24-hours', ['86_400_000', '86_398_000']],
    'puts the date in its downstream key': [
      'unknown-outcome-charged-once',
      ['hash, uuid }', 'hash, uuid, now }'],
      ['await charge(charges, key,', 'await charge(charges, key + Math.floor(now() / dayMs),'],
    ],
  },
});
