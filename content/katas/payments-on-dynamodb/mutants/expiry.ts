/** Mutants that get the time to live wrong. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'expired-item-blocks-the-claim': {
    of: 'plain.js',
    killedBy: 'keys-expire',
    bug: 'Its condition leaves expiry to the table, which deletes late.',
    edits: [
      [
        "{ or: [{ attributeNotExists: 'pk' }, { attribute: 'expiresAt', is: '<=', value: seconds }] }",
        "{ attributeNotExists: 'pk' }",
      ],
    ],
  },
  'replays-an-expired-answer': {
    of: 'read-and-swap.ts',
    killedBy: 'keys-expire',
    bug: 'It repeats a stored answer without checking whether the item has expired.',
    edits: [['Number(seen.expiresAt) > seconds()', '(seen.response || Number(seen.expiresAt) > seconds())']],
  },
  'claim-keeps-the-old-answer': {
    of: 'takes-over.ts',
    killedBy: 'keys-expire',
    bug: 'It claims an expired item with an update that keeps the old answer, which a duplicate then repeats.',
    edits: [[", remove: ['response']", '']],
  },
  'takeover-restarts-the-day': {
    of: 'read-and-swap.ts',
    killedBy: 'keys-expire',
    bug: 'A takeover gives the key another 24 hours.',
    edits: [['live?.expiresAt ?? ', '']],
  },
  'expiry-in-milliseconds': {
    of: 'plain.js',
    killedBy: 'every-item-expires',
    bug: 'It writes and compares `expiresAt` in milliseconds, so the table never deletes the item.',
    edits: [
      ['seconds + lifeSeconds', 'now() + lifeSeconds * 1000'],
      ['value: seconds', 'value: now()'],
    ],
  },
  'expiry-as-a-string': {
    of: 'plain.js',
    killedBy: 'every-item-expires',
    bug: 'It writes and compares `expiresAt` as a string, which the time to live ignores.',
    edits: [
      ['seconds + lifeSeconds', 'String(seconds + lifeSeconds)'],
      ['value: seconds', 'value: String(seconds)'],
    ],
  },
  'answer-drops-the-expiry': {
    of: 'plain.js',
    killedBy: 'every-item-expires',
    bug: 'It stores its answer with a put that leaves out `expiresAt`.',
    edits: [['...claim,', 'pk: key, fingerprint: claim.fingerprint,']],
  },
  'compares-seconds-with-milliseconds': {
    of: 'plain.js',
    killedBy: 'young-claim-left-alone',
    bug: 'It compares `expiresAt` with `now()`, so every item looks expired.',
    edits: [['value: seconds', 'value: now()']],
  },
  'lives-for-an-hour': {
    of: 'plain.js',
    killedBy: 'keys-live-24-hours',
    bug: 'Its items expire after an hour.',
    edits: [['86_400', '3_600']],
  },
  'year-in-the-downstream-key': {
    of: 'plain.js',
    killedBy: 'unknown-outcome-charged-once',
    bug: 'It puts the year in its downstream key.',
    edits: [['await charge(charges, key,', 'await charge(charges, `${key}/${new Date(now()).getUTCFullYear()}`,']],
  },
});
