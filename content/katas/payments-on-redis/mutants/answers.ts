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
    edits: [['{ NX: true, PX', '{ NX: true, GET: true, PX']],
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
});
