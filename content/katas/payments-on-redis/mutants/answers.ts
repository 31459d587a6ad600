/** Mutants that give a request the wrong answer. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'answer-drops-the-hash': {
    of: 'plain.js',
    killedBy: 'same-body-is-the-same-request',
    bug: 'The stored answer replaces the whole value, and leaves out the body’s hash.',
    edits: [['{ fingerprint, response }', '{ response }']],
  },
  'expects-ok-despite-get': {
    of: 'waits-and-stores.ts',
    killedBy: 'first-request-is-charged',
    bug: 'It claims with GET, and still expects OK if it won.',
    edits: [['[null, claim]', "['OK', claim]"]],
  },
  'stores-an-object': {
    of: 'plain.js',
    killedBy: 'calls-as-agreed',
    bug: 'It passes its answer to `set` as an object.',
    edits: [['JSON.stringify({ fingerprint, response })', '{ fingerprint, response }']],
  },
  'answers-before-it-stores': {
    of: 'plain.js',
    killedBy: 'saved-before-answered',
    bug: 'It does not await the write of its answer.',
    edits: [['else await redis.set', 'else void redis.set']],
  },
  'lock-name-is-a-valid-key': {
    of: 'lock-key.ts',
    killedBy: 'different-keys-are-different-payments',
    bug: 'It names the lock by a suffix, so one payment’s lock is another’s entry.',
    edits: [
      ['`entry:${key}`', 'key'],
      ['`lock:${key}`', '`${key}:lock`'],
    ],
  },
  'waits-for-ever': {
    of: 'waits-and-stores.ts',
    killedBy: 'every-request-answered',
    bug: 'A duplicate waits without a deadline, even for a request that was killed.',
    edits: [["if (now() >= deadline) return refusal(409, 'The payment is in progress');", '']],
  },
  'unlock-overtakes-the-answer': {
    of: 'lock-key.ts',
    killedBy: 'saved-before-answered',
    bug: 'It awaits its unlock, but not the write of its answer before it.',
    edits: [['(response)) await redis.set', '(response)) void redis.set']],
  },
  'unlocks-while-it-stores': {
    of: 'lock-key.ts',
    killedBy: 'in-flight-duplicate-refused-or-waits',
    bug: 'It stores its answer and unlocks at once, and awaits both.',
    edits: [
      [
        'await redis.set(entryOf(key), completed, { IFEQ: pending, KEEPTTL: true }).catch(() => {});',
        [
          'await Promise.allSettled([',
          '  redis.set(entryOf(key), completed, { IFEQ: pending, KEEPTTL: true }),',
          '  redis.delex(lockOf(key), { IFEQ: token }),',
          ']);',
        ],
      ],
      ['() => pay(environment, key, request)', '(token) => pay(environment, key, request, token)'],
      ['work: ()', 'work: (token: string)'],
      ['work()', 'work(token)'],
      ['key: string, request: Request', 'key: string, request: Request, token: string'],
    ],
  },
  'waits-for-a-neighbour': {
    of: 'lock-key.ts',
    killedBy: 'different-keys-are-different-payments',
    bug: 'Its lock is another payment’s entry. It waits for that lock, rereads its own entry, and answers 409.',
    edits: [
      ['`entry:${key}`', 'key'],
      ['`lock:${key}`', '`${key}:lock`'],
      [
        'return known ?? (await withLock(environment, lockOf(key), () => pay(environment, key, request)));',
        [
          'if (known) return known;',
          'for (let left = 150; left > 0; left--) {',
          '  const response = await withLock(environment, lockOf(key), () => pay(environment, key, request));',
          '  if (response.status !== 409) return response;',
          '  await environment.sleep(100);',
          '}',
          'const late = answerFrom(await environment.redis.get(entryOf(key)), environment.hash(request.body));',
          "return late ?? refusal(409, 'The payment is in progress');",
        ],
      ],
    ],
  },
  'lock-prefix-extends-the-entry-prefix': {
    of: 'lock-key.ts',
    killedBy: 'different-keys-are-different-payments',
    bug: 'Both names have a prefix, but the lock’s starts with the entry’s.',
    edits: [['`lock:${key}`', '`entry:mutex/${key}`']],
  },
  'prefix-meets-suffix': {
    of: 'lock-key.ts',
    killedBy: 'different-keys-are-different-payments',
    bug: 'Its lock has a prefix and its entry a suffix, so two keys can share a name.',
    edits: [['`entry:${key}`', '`${key}.json`']],
  },
  'hashed-receipt-name-clashes': {
    of: 'plain.js',
    killedBy: 'different-keys-are-different-payments',
    bug: 'It hashes its names, but a receipt still has the name of another payment’s entry.',
    edits: [
      ['redis.delex(key,', 'redis.delex(hash(key),'],
      ['redis.set(key, claim', 'redis.set(hash(key), claim'],
      ['redis.set(key, completed', 'redis.set(hash(key), completed'],
      [
        'const response = await charge(charges, key, request.body);',
        [
          'const response = await charge(charges, key, request.body);',
          "await redis.set(hash(`${key}~receipt`), '{}', { PX: dayMs }).catch(() => {});",
        ],
      ],
    ],
  },
});
