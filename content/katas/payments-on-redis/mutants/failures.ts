/** Mutants that mishandle a failed call. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'leaves-an-uncertain-claim': {
    of: 'plain.js',
    killedBy: 'one-failure-does-not-lock',
    bug: 'It assumes that a claim which failed was not written.',
    edits: [['await release(); // The claim may have been written.', '']],
  },
  'repeat-meets-its-own-claim': {
    of: 'takes-over.ts',
    killedBy: 'one-failure-does-not-lock',
    bug: 'It repeats a failed claim, and takes the first attempt’s value for a duplicate’s.',
    edits: [['if (entry.owner === owner) return { claim: found };', '']],
  },
  'charges-while-redis-is-down': {
    of: 'plain.js',
    killedBy: 'unavailable-is-503',
    bug: 'If Redis fails, it charges all the same.',
    edits: [
      [
        ['await release(); // The claim may have been written.', "return refusal(503, 'Redis is unavailable');"],
        '// Payments must go on.',
      ],
    ],
  },
  'withdrawal-may-reject': {
    of: 'plain.js',
    killedBy: 'never-rejects',
    bug: 'It does not expect the withdrawal of a claim to fail too.',
    edits: [['await release(); // The claim may have been written.', 'await redis.delex(key, { IFEQ: claim });']],
  },
  'keeps-the-claim-after-a-failure': {
    of: 'takes-over.ts',
    killedBy: 'transient-failure-stored-or-released',
    bug: 'Its release compares with the completed value, which it never wrote.',
    edits: [['delex(key, { IFEQ: claim })', 'delex(key, { IFEQ: completed })']],
  },
  'releases-after-a-decline': {
    of: 'plain.js',
    killedBy: 'declined-is-final',
    bug: 'It releases the key after a decline.',
    edits: [['status >= 500', 'status >= 400']],
  },
  'downstream-key-per-owner': {
    of: 'takes-over.ts',
    killedBy: 'unknown-outcome-charged-once',
    bug: 'Each owner sends its own downstream key, even after a timeout.',
    edits: [['charge(environment, key, request)', 'charge(environment, owner, request)']],
  },
  'circuit-stays-open': {
    of: 'plain.js',
    killedBy: 'first-request-is-charged',
    bug: 'Six failed charges open its circuit breaker, and no success can close it.',
    edits: [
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
          "  await redis.set('failures', String(failures), { PX: dayMs });",
          '}',
          '',
          'function answerFrom',
        ],
      ],
    ],
  },
  'sixth-takeover-starts-afresh': {
    of: 'takes-over.ts',
    killedBy: 'crash-charged-once',
    bug: 'It counts takeovers, and falls back on a new downstream key after five.',
    edits: [
      [
        ['owner: string;', 'claimedAt: number;'],
        ['owner: string;', 'claimedAt: number;', 'takeovers?: number;'],
      ],
      ['...entry, owner,', '...entry, takeovers: (entry.takeovers ?? 0) + 1, owner,'],
      [
        'const response = await charge(environment, key, request);',
        [
          'const { takeovers = 0 } = JSON.parse(outcome.claim) as Entry;',
          'const response = await charge(environment, takeovers > 5 ? owner : key, request);',
        ],
      ],
    ],
  },
});
