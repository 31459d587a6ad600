/** Mutants that keep a key too long or too briefly. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'answer-removes-the-ttl': {
    of: 'plain.js',
    killedBy: 'keys-expire',
    bug: 'It stores its answer without KEEPTTL, so the key never expires.',
    edits: [['{ IFEQ: claim, KEEPTTL: true }', '{ IFEQ: claim }']],
  },
  'ttl-in-a-second-call': {
    of: 'plain.js',
    killedBy: 'keys-expire',
    bug: 'It sets the time to live after the claim, and may be killed between the two calls.',
    edits: [
      [
        'const found = await redis.set(key, claim, { NX: true, GET: true, PX: dayMs });',
        [
          'const found = await redis.set(key, claim, { NX: true, GET: true });',
          'if (found === null) await redis.pexpire(key, dayMs);',
        ],
      ],
    ],
  },
  'takeover-restarts-the-ttl': {
    of: 'takes-over.ts',
    killedBy: 'keys-expire',
    bug: 'A takeover gives the key another 24 hours.',
    edits: [['IFEQ: found, KEEPTTL: true', 'IFEQ: found, PX: dayMs']],
  },
  'retry-restarts-the-ttl': {
    of: 'plain.js',
    killedBy: 'keys-expire',
    bug: 'Every retry gives the key another 24 hours, as if it were a cache entry.',
    edits: [
      [
        'const found = await redis.set(key, claim, { NX: true, GET: true, PX: dayMs });',
        [
          'const found = await redis.set(key, claim, { NX: true, GET: true, PX: dayMs });',
          'if (found !== null) await redis.pexpire(key, dayMs);',
        ],
      ],
    ],
  },
  'ttl-in-seconds': {
    of: 'plain.js',
    killedBy: 'keys-live-24-hours',
    bug: 'It gives PX a day in seconds.',
    edits: [['86_400_000', '86_400']],
  },
  'claim-expires-like-a-lock': {
    of: 'plain.js',
    killedBy: 'left-claim-keeps-its-body',
    bug: 'Its claim expires after two minutes, and takes the body’s hash with it.',
    edits: [
      ['PX: dayMs', 'PX: 120_000'],
      ['{ IFEQ: claim, KEEPTTL: true }', '{ IFEQ: claim, PX: dayMs }'],
    ],
  },
  'repeats-its-save-without-a-compare': {
    of: 'plain.js',
    killedBy: 'keys-expire',
    bug: 'It repeats a failed save without `IFEQ`, which after a failover creates a key that never expires.',
    edits: [['KEEPTTL: true })', 'KEEPTTL: true }).catch(() => redis.set(key, completed, { KEEPTTL: true }))']],
  },
  'decline-restarts-the-ttl': {
    of: 'takes-over.ts',
    killedBy: 'keys-expire',
    bug: 'It stores a decline with a new time to live, even after a late takeover.',
    edits: [
      [
        '{ IFEQ: claim, KEEPTTL: true }',
        '{ IFEQ: claim, ...(response.status === 402 ? { PX: dayMs } : { KEEPTTL: true }) }',
      ],
    ],
  },
  'week-in-the-downstream-key': {
    of: 'plain.js',
    killedBy: 'unknown-outcome-charged-once',
    bug: 'Its downstream key changes every week.',
    edits: [
      ['hash, uuid }', 'hash, uuid, now }'],
      ['await charge(charges, key,', 'await charge(charges, `${key}/${Math.floor(now() / (7 * dayMs))}`,'],
    ],
  },
});
