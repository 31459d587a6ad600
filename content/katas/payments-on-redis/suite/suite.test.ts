// @slow
import { testVariant } from '#content/families/payments/suite/testing/variant-tests.ts';
import { redis } from '../world/redis.ts';
import suite from './index.ts';
import { failovers } from './schedules.ts';

testVariant({
  slug: 'payments-on-redis',
  suite,
  store: redis,
  directed: failovers,
  pinned: '4095640911bf8e18',
  sentences: {
    'stores-over-any-value': 'A failover undid 1 write at 8 ms. Request B stored its success',
    'answer-removes-the-ttl': 'had left the record without a time to live',
    'leaves-an-uncertain-claim': 'set failed at 8 ms, although it had taken effect',
    'lock-name-is-a-valid-key': 'both used the store key "order-90:lock"',
    'week-in-the-downstream-key': 'The first request arrived on 2028-08-23.',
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
  habits: {
    'opens a circuit breaker for a minute': [
      'plain.js',
      ['redis.delex(key,', 'redis.delex(`entry:${key}`,'],
      ['redis.set(key, claim', 'redis.set(`entry:${key}`, claim'],
      ['redis.set(key, completed', 'redis.set(`entry:${key}`, completed'],
      [
        'const found =',
        [
          "const failures = Number(await redis.get('failures'));",
          "if (failures >= 6) return refusal(503, 'The circuit is open');",
          'const found =',
        ],
      ],
      [
        'const response = await charge(charges, key, request.body);',
        [
          'const response = await charge(charges, key, request.body);',
          'if (response.status >= 500) await countFailure(redis).catch(() => {});',
        ],
      ],
      [
        'function answerFrom',
        [
          'async function countFailure(redis) {',
          "  const failures = Number(await redis.get('failures')) + 1;",
          "  await redis.set('failures', String(failures), { PX: 60_000 });",
          '}',
          '',
          'function answerFrom',
        ],
      ],
    ],
    'gives the write of its answer a second': [
      'plain.js',
      ['hash, uuid }', 'hash, uuid, sleep }'],
      [
        'redis.set(key, completed, { IFEQ: claim, KEEPTTL: true }).catch(() => {})',
        'Promise.race([redis.set(key, completed, { IFEQ: claim, KEEPTTL: true }).catch(() => {}), sleep(1_000)])',
      ],
    ],
    'does not await its unlock once its answer is stored': [
      'lock-key.ts',
      ['const token = uuid();', ['const token = uuid();', 'let response: Response | undefined;']],
      ['await work()', '(response = await work())'],
      [
        'await redis.delex(lock, { IFEQ: token }).catch(() => {});',
        [
          'const unlocked = redis.delex(lock, { IFEQ: token }).catch(() => {});',
          'if (!response || !isFinal(response)) await unlocked;',
        ],
      ],
    ],
    'does not await a log of its answer': [
      'lock-key.ts',
      [
        'const completed =',
        ['void redis.set(`log:${key}`, JSON.stringify(response), { PX: dayMs }).catch(() => {});', 'const completed ='],
      ],
    ],
    'gives both its names a suffix': [
      'lock-key.ts',
      ['`entry:${key}`', '`${key}:entry`'],
      ['`lock:${key}`', '`${key}:lock`'],
    ],
    'escapes the key before it adds a suffix': [
      'lock-key.ts',
      ['`entry:${key}`', 'encodeURIComponent(key)'],
      ['`lock:${key}`', '`${encodeURIComponent(key)}:lock`'],
    ],
  },
});
