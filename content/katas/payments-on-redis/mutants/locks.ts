/** Mistakes with a lock that follows the record of the body. */
import { mutants } from '#content/testing/mutants.ts';

const refuses = "if (holder !== null && holder !== token) return refusal(409, 'The payment is in progress');";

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
    edits: [
      [
        refuses,
        [
          'const isMine = holder === null || (await redis.set(lock, token, { IFEQ: holder, PX: lockMs }));',
          "if (!isMine) return refusal(409, 'The payment is in progress');",
        ],
      ],
    ],
  },
  'takes-a-lock-that-shows-no-charge': {
    of: 'record-then-lock.ts',
    killedBy: 'one-create-at-a-time',
    bug: 'It takes a lock after five seconds if no charge is marked, although the holder may be about to mark one.',
    edits: [
      [
        refuses,
        [
          'const isHeld = holder !== null && holder !== token;',
          'const isIdle = isHeld && (await redis.pttl(lock)) < lockMs - 5_000 && !(await redis.get(`charging:${key}`));',
          'if (isHeld && !(isIdle && (await redis.set(lock, token, { IFEQ: holder, PX: lockMs }))))',
          "  return refusal(409, 'The payment is in progress');",
          'await redis.set(`charging:${key}`, token, { PX: lockMs });',
        ],
      ],
    ],
  },
});
