/** Mutants that let two requests hold one key. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'reads-then-sets': {
    of: 'plain.js',
    killedBy: 'one-create-at-a-time',
    bug: 'It reads the key and then sets it without NX.',
    edits: [
      [
        'const found = await redis.set(key, claim, { NX: true, GET: true, PX: dayMs });',
        ['const found = await redis.get(key);', 'if (found === null) await redis.set(key, claim, { PX: dayMs });'],
      ],
    ],
  },
  'expects-nx-to-reject': {
    of: 'waits-and-stores.ts',
    killedBy: 'charged-with-a-claim',
    bug: 'It assumes that `set` with NX rejects if the key exists.',
    edits: [
      [
        'return [null, claim].includes(await redis.set(key, claim, { NX: true, GET: true, PX: dayMs }));',
        ['await redis.set(key, claim, { NX: true, PX: dayMs });', 'return true;'],
      ],
    ],
  },
  'claim-without-an-owner': {
    of: 'plain.js',
    killedBy: 'one-create-at-a-time',
    bug: 'Its claim equals a duplicate’s, so after a failed call it withdraws the other request’s.',
    edits: [[', owner: uuid()', '']],
  },
  'unlocks-with-del': {
    of: 'lock-key.ts',
    killedBy: 'one-create-at-a-time',
    bug: 'It unlocks with a plain `del`, even if the lock is another request’s.',
    edits: [['redis.delex(lock, { IFEQ: token })', 'redis.del(lock)']],
  },
  'takeover-without-a-compare': {
    of: 'takes-over.ts',
    killedBy: 'one-create-at-a-time',
    bug: 'It takes over with XX, so two retries can both succeed.',
    edits: [
      ['IFEQ: found, KEEPTTL', 'XX: true, KEEPTTL'],
      ['replaced === found || replaced === takeover', 'replaced'],
    ],
  },
  'claim-without-a-time': {
    of: 'takes-over.ts',
    killedBy: 'young-claim-left-alone',
    bug: 'Its first claim has no time, and it regards such a claim as abandoned.',
    edits: [
      ['{ fingerprint, owner, claimedAt: now() }', '{ fingerprint, owner }'],
      ['entry.claimedAt >', '(entry.claimedAt ?? 0) >'],
    ],
  },
  'lock-of-thirty-seconds': {
    of: 'lock-key.ts',
    killedBy: 'young-claim-left-alone',
    bug: 'Its lock can expire while a slow request is still running.',
    edits: [['120_000', '30_000']],
  },
  'no-second-look-under-the-lock': {
    of: 'lock-key.ts',
    killedBy: 'no-reprocessing',
    bug: 'It looks for an answer only before it takes the lock.',
    edits: [['if (known) return known;', 'if (known?.status === 422) return known;']],
  },
  'claims-a-released-key-blindly': {
    of: 'plain.js',
    killedBy: 'one-create-at-a-time',
    bug: 'It releases the key by marking it free, and claims a free key without a compare.',
    edits: [
      ['redis.delex(key, { IFEQ: claim })', "redis.set(key, 'free', { IFEQ: claim, KEEPTTL: true })"],
      [
        'if (found !== null',
        "if (found === 'free') await redis.set(key, claim, { PX: dayMs }); else if (found !== null",
      ],
    ],
  },
  'takes-over-five-seconds-early': {
    of: 'takes-over.ts',
    killedBy: 'young-claim-left-alone',
    bug: 'It regards a claim as abandoned after 115 seconds.',
    edits: [['120_000', '115_000']],
  },
  'takeover-reads-null-as-a-win': {
    of: 'takes-over.ts',
    killedBy: 'charged-with-a-claim',
    bug: 'It charges if the claim that it wanted to take over has gone, although `IFEQ` then writes nothing.',
    edits: [['replaced === takeover', 'replaced === null']],
  },
});
