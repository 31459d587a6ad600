/** Mistakes with a dead server's claim, and with the two minutes after which a claim counts as one. */
import { type Edit, mutants } from '#content/testing/mutants.ts';

const swap = 'await redis.set(key, takeover, { IFEQ: found, KEEPTTL: true, GET: true })';

const marksItsClaim: Edit = [
  'if (found === null) return { claim };',
  [
    'const marked = JSON.stringify({ ...JSON.parse(claim), charging: true });',
    'if (found === null && (await redis.set(key, marked, { IFEQ: claim, KEEPTTL: true }))) return { claim: marked };',
  ],
];

export default mutants({
  'takeover-deletes-then-writes': {
    of: 'takes-over.ts',
    killedBy: 'left-claim-keeps-its-body',
    bug: 'It deletes an abandoned claim before it writes its own, so the key is free in between.',
    edits: [
      [
        'const replaced =',
        [
          'const leftMs = abandoned ? await redis.pttl(key) : 0;',
          'const isFree = leftMs > 0 && (await redis.delex(key, { IFEQ: found }));',
          'const replaced =',
        ],
      ],
      [`abandoned && (${swap})`, 'isFree && (await redis.set(key, takeover, { NX: true, PX: leftMs })) && found'],
    ],
  },
  'failed-takeover-clears-the-claim': {
    of: 'takes-over.ts',
    killedBy: 'left-claim-keeps-its-body',
    bug: 'If its takeover fails, it deletes the abandoned claim.',
    edits: [[swap, `${swap}.catch(() => redis.delex(key, { IFEQ: found }))`]],
  },
  'expires-an-abandoned-claim': {
    of: 'takes-over.ts',
    killedBy: 'left-claim-keeps-its-body',
    bug: 'It gives an abandoned claim a second to live, for the next retry to start afresh.',
    edits: [[swap, 'await redis.set(key, found, { IFEQ: found, PX: 1_000 })']],
  },
  'lock-holder-clears-the-entry': {
    of: 'lock-key.ts',
    killedBy: 'left-claim-keeps-its-body',
    bug: 'Under the lock, it deletes an abandoned entry and tells the client to try again.',
    edits: [
      [
        'const pending =',
        ["if (found) return remove(found).then(() => refusal(409, 'Try again'));", 'const pending ='],
      ],
    ],
  },
  'lock-counts-from-its-answer': {
    of: 'lock-key.ts',
    killedBy: 'one-create-at-a-time',
    bug: 'It counts the lock’s two minutes from when it heard of them, and retries its charge for that long.',
    edits: [
      ['const fresh =', ['const lastTryAt = environment.now() + lockMs - 30_000;', 'const fresh =']],
      [
        'const response = await charge(environment, key, request);',
        [
          'let response = await charge(environment, key, request);',
          'for (let tries = 1; tries < 4 && response.status === 504 && environment.now() < lastTryAt; tries++)',
          '  response = await charge(environment, key, request);',
        ],
      ],
    ],
  },
  'second-takeover-extends-the-day': {
    of: 'takes-over.ts',
    killedBy: 'keys-expire',
    bug: 'It works out the time to live from the claim’s time, which an earlier takeover may have moved.',
    edits: [['IFEQ: found, KEEPTTL: true', 'IFEQ: found, PX: Math.max(1, entry.claimedAt + dayMs - now())']],
  },
  'takeover-lasts-a-minute': {
    of: 'takes-over.ts',
    killedBy: 'young-claim-left-alone',
    bug: 'It gives a takeover only one more minute.',
    edits: [['...entry, owner, claimedAt: now()', '...entry, owner, claimedAt: now() - 60_000']],
  },
  'takeover-stores-over-any-value': {
    of: 'takes-over.ts',
    killedBy: 'keys-expire',
    bug: 'After a takeover it trusts that the key exists, although a failover lets another request release it.',
    edits: [
      ['...entry, owner,', '...entry, owner, taken: true,'],
      ['IFEQ: claim, KEEPTTL', "IFEQ: claim.includes('taken') ? undefined : claim, KEEPTTL"],
    ],
  },
  'takeover-stores-key-reused': {
    of: 'takes-over.ts',
    killedBy: 'first-body-not-locked-out',
    bug: 'After a takeover it stores every answer, even that the processor knows another body.',
    edits: [
      ['...entry, owner,', '...entry, owner, taken: true,'],
      ['if (isFinal(response))', "if (isFinal(response) || claim.includes('taken'))"],
    ],
  },
  'failed-second-look-is-skipped': {
    of: 'lock-key.ts',
    killedBy: 'no-reprocessing',
    bug: 'If its look under the lock fails, it carries on as if the key were free.',
    edits: [
      ['throw error;', 'return null;'],
      ['await remove(fresh);', 'await redis.set(entryOf(key), fresh, { NX: true, PX: dayMs });'],
    ],
  },
  'other-body-clears-an-old-claim': {
    of: 'takes-over.ts',
    killedBy: 'left-claim-keeps-its-body',
    bug: 'It refuses another body, but tidies away a claim that is an hour old.',
    edits: [
      [
        'if (entry.fingerprint !== fingerprint)',
        [
          'if (entry.fingerprint !== fingerprint && !entry.response && now() - entry.claimedAt > 3_600_000)',
          '  await redis.delex(key, { IFEQ: found });',
          'if (entry.fingerprint !== fingerprint)',
        ],
      ],
    ],
  },
  'clears-a-claim-that-never-charged': {
    of: 'takes-over.ts',
    killedBy: 'left-claim-keeps-its-body',
    bug: 'It marks its claim before it charges, and deletes an abandoned one that lacks the mark.',
    edits: [
      marksItsClaim,
      [
        'const takeover =',
        ["if (abandoned && !found.includes('charging')) await redis.delex(key, { IFEQ: found });", 'const takeover ='],
      ],
    ],
  },
  'polls-a-claim-that-another-body-may-take': {
    of: 'takes-over.ts',
    killedBy: 'left-claim-keeps-its-body',
    bug: 'A retry polls a claim that is not yet marked as charging, but another body may take it once it is abandoned.',
    edits: [
      marksItsClaim,
      ['{ redis, now }: Environment,', '{ redis, now, sleep }: Environment,'],
      [
        'if (entry.fingerprint !== fingerprint)',
        [
          "const isIdle = !entry.response && !found.includes('charging');",
          'const isOld = now() - entry.claimedAt > abandonedAfterMs;',
          'if (isIdle && isOld && (await redis.set(key, marked, { IFEQ: found, KEEPTTL: true }))) return { claim: marked };',
          'if (isIdle && !isOld && entry.fingerprint === fingerprint)',
          '  return sleep(2_000).then(() => claimKey({ redis, now, sleep } as Environment, key, fingerprint, owner));',
          'if (entry.fingerprint !== fingerprint)',
        ],
      ],
    ],
  },
  'audits-and-clears-a-claim-that-never-charged': {
    of: 'takes-over.ts',
    killedBy: 'left-claim-keeps-its-body',
    bug: 'It writes an audit row first, marks its claim before it charges, and deletes an abandoned one that lacks the mark.',
    edits: [
      marksItsClaim,
      [
        'const claim =',
        ["await redis.set('seen:'.padEnd(256, '-') + key, '1', { NX: true, PX: dayMs });", 'const claim ='],
      ],
      [
        'const takeover =',
        ["if (abandoned && !found.includes('charging')) await redis.delex(key, { IFEQ: found });", 'const takeover ='],
      ],
    ],
  },
});
