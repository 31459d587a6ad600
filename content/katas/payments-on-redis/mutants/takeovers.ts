/** Mistakes with a dead server's claim, and with the two minutes after which a claim counts as one. */
import { mutants } from '#content/testing/mutants.ts';

const swap = 'await redis.set(key, takeover, { IFEQ: found, KEEPTTL: true, GET: true })';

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
});
