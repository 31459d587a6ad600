/** Mistakes with a lock that follows the record of the body. */
import { mutants } from '#content/testing/mutants.ts';

const refuses = "return refusal(409, 'In progress');";

export default mutants({
  'lock-after-a-record-is-too-short': {
    of: 'record-then-lock.ts',
    killedBy: 'young-claim-left-alone',
    bug: 'Its lock expires after 110 seconds.',
    edits: [['120_000', '110_000']],
  },
  'steals-a-live-lock': {
    of: 'record-then-lock.ts',
    killedBy: 'one-create-at-a-time',
    bug: 'It takes a record without an answer for a dead server’s, and replaces the lock at once.',
    edits: [[refuses, `if (!(await store.update(\`lock:\${key}\`, lock))) ${refuses}`]],
  },
  'takes-a-lock-that-shows-no-charge': {
    of: 'record-then-lock.ts',
    killedBy: 'one-create-at-a-time',
    bug: 'It takes a lock after five seconds if no charge is marked, although the holder may be about to mark one.',
    edits: [
      [refuses, `if (!(await takeIdleLock(environment, key, lock))) ${refuses}`],
      [
        "// The lock's last holder",
        ['await store.insert(`charging:${key}`, pending(), { ttlMs: lockMs });', "// The lock's last holder"],
      ],
      [
        'function answerFrom',
        [
          'async function takeIdleLock({ store }: Environment, key: string, lock: IdempotencyRecord) {',
          '  const held = await store.get(`lock:${key}`);',
          '  if (!held || lock.createdAt - held.createdAt < 5_000 || (await store.get(`charging:${key}`))) return false;',
          '  return store.update(`lock:${key}`, lock, { createdAt: held.createdAt });',
          '}',
          '',
          'function answerFrom',
        ],
      ],
    ],
  },
});
