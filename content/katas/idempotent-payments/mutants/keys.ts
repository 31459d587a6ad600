/** Mutants that mishandle a key or its lifetime: one bug each, with the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'takes-over-after-a-minute': {
    of: 'refuses-and-releases.ts',
    killedBy: 'young-claim-left-alone',
    bug: 'Takes a claim over after one minute.',
    edits: [['const stale = 120_000;', 'const stale = 60_000;']],
  },
  'empty-key-accepted': {
    of: 'waits-with-sleep.ts',
    killedBy: 'missing-key-refused',
    bug: 'Takes an empty key for a key.',
    edits: [["key === undefined || key === ''", 'key === undefined']],
  },
  'makes-up-a-missing-key': {
    of: 'refuses-and-releases.ts',
    killedBy: 'missing-key-refused',
    bug: 'Makes up a key where the client sent none.',
    edits: [
      [
        [
          "const key = request.headers['idempotency-key'];",
          "if (!key) return { status: 400, body: { error: 'Idempotency-Key is missing' } };",
        ],
        "const key = request.headers['idempotency-key'] || `made-${now()}`;",
      ],
    ],
  },
  'header-in-capitals': {
    of: 'refuses-and-releases.ts',
    killedBy: 'missing-key-refused',
    bug: 'Looks for the header as clients write it.',
    edits: [["request.headers['idempotency-key']", "request.headers['Idempotency-Key']"]],
  },
  'missing-key-is-422': {
    of: 'plain.js',
    killedBy: 'missing-key-refused',
    bug: 'Answers 422 where there is no key.',
    edits: [['status: 400', 'status: 422']],
  },
  'keys-live-an-hour': {
    of: 'state-machine.js',
    killedBy: 'keys-live-24-hours',
    bug: 'Keeps keys for an hour.',
    edits: [['const ttlMs = 86_400_000;', 'const ttlMs = 3_600_000;']],
  },
  'ttl-in-seconds': {
    of: 'refuses-and-releases.ts',
    killedBy: 'keys-live-24-hours',
    bug: 'Gives the time to live in seconds.',
    edits: [['const day = 86_400_000;', 'const day = 86_400;']],
  },
  'keys-live-a-week': {
    of: 'waits-with-sleep.ts',
    killedBy: 'keys-expire',
    bug: 'Keeps keys for a week.',
    edits: [['24 * 60 * 60 * 1000', '7 * 24 * 60 * 60 * 1000']],
  },
  'success-is-202': {
    of: 'waits-with-sleep.ts',
    killedBy: 'first-request-is-charged',
    bug: 'Answers 202 to a payment that was made.',
    edits: [['status: 200', 'status: 202']],
  },
  'keys-live-a-moment-too-long': {
    of: 'refuses-and-releases.ts',
    killedBy: 'keys-expire',
    bug: 'Keeps keys a millisecond too long.',
    edits: [['const day = 86_400_000;', 'const day = 86_400_001;']],
  },
  'keys-expire-a-second-early': {
    of: 'plain.js',
    killedBy: 'keys-live-24-hours',
    bug: 'Keeps keys a second less than 24 hours.',
    edits: [['86400000', '86399000']],
  },
  'second-claim-lives-too-long': {
    of: 'state-machine.js',
    killedBy: 'keys-expire',
    bug: 'If it claims the key at a second try, the record lives five seconds too long.',
    edits: [
      [
        "if (!c.seen) return 'claim';",
        "if (!c.seen) return (await c.environment.store.insert(c.key, c.record, { ttlMs: ttlMs + 5_000 })) ? 'charge' : 'look';",
      ],
    ],
  },
  'second-claim-expires-early': {
    of: 'state-machine.js',
    killedBy: 'keys-live-24-hours',
    bug: 'If it claims the key at a second try, the record expires five seconds early.',
    edits: [
      [
        "if (!c.seen) return 'claim';",
        "if (!c.seen) return (await c.environment.store.insert(c.key, c.record, { ttlMs: ttlMs - 5_000 })) ? 'charge' : 'look';",
      ],
    ],
  },
  'frees-the-key-a-minute-early': {
    of: 'state-machine.js',
    killedBy: 'completed-is-terminal',
    bug: 'Deletes a record in its last minute, as if it had expired.',
    edits: [
      [
        "if (!c.seen) return 'claim';",
        [
          "if (!c.seen) return 'claim';",
          'if (c.environment.now() - c.seen.createdAt > ttlMs - 60_000)',
          "  return c.environment.store.delete(c.key).then(() => 'claim');",
        ],
      ],
    ],
  },
  'answer-name-is-a-valid-key': {
    of: 'plain.js',
    killedBy: 'different-keys-are-different-payments',
    bug: 'Keeps its answer in a second record, whose name is another payment’s key.',
    edits: [
      ['await store.get(key);', '(await store.get(`${key}/done`)) ?? (await store.get(key));'],
      [
        "store.update(key, { status: 'completed', response })",
        "store.insert(`${key}/done`, { ...fresh, status: 'completed', response }, { ttlMs: TTL })",
      ],
    ],
  },
  'month-in-the-downstream-key': {
    of: 'refuses-and-releases.ts',
    killedBy: 'unknown-outcome-charged-once',
    bug: 'Changes its downstream key every 30 days.',
    edits: [['charge(request, key,', 'charge(request, `${key}/${Math.floor(now() / (30 * day))}`,']],
  },
  'hashed-answer-name-clashes': {
    of: 'plain.js',
    killedBy: 'different-keys-are-different-payments',
    bug: 'Adds a suffix before it hashes the key, so its answer has the name of another payment’s record.',
    edits: [
      ['store.insert(key,', 'store.insert(hash(key),'],
      ['await store.get(key);', '(await store.get(hash(`${key}/done`))) ?? (await store.get(hash(key)));'],
      [
        "store.update(key, { status: 'completed', response })",
        "store.insert(hash(`${key}/done`), { ...fresh, status: 'completed', response }, { ttlMs: TTL })",
      ],
    ],
  },
});
