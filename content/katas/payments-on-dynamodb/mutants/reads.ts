/** Mutants that misread an item, or trust an old one. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'decides-from-a-stale-read': {
    of: 'read-and-swap.ts',
    killedBy: 'no-answer-from-stale-read',
    bug: 'Its first read is eventually consistent, so it may refuse the retry of a finished payment.',
    edits: [[', { consistentRead: true }', '']],
  },
  'polls-with-stale-reads': {
    of: 'waits-and-stores.ts',
    killedBy: 'no-answer-from-stale-read',
    bug: 'After a failed condition it reads eventually, and may not find the item at all.',
    edits: [
      ['const item = await table.getItem(key, { consistentRead: true });', 'const item = await table.getItem(key);'],
    ],
  },
  'looks-for-its-claim-with-a-stale-read': {
    of: 'waits-and-stores.ts',
    killedBy: 'one-failure-does-not-lock',
    bug: 'After a timeout it looks for its claim with a read that may miss it.',
    edits: [
      [
        'const written = await table.getItem(key, { consistentRead: true });',
        'const written = await table.getItem(key);',
      ],
    ],
  },
  'returned-item-is-not-compared': {
    of: 'plain.js',
    killedBy: 'other-body-refused',
    bug: 'It answers from the failed condition’s item without comparing the body’s hash.',
    edits: [["if (item.fingerprint !== fingerprint) return refusal(422, 'The key was used with another body');", '']],
  },
  'read-drops-the-hash': {
    of: 'plain.js',
    killedBy: 'same-body-is-the-same-request',
    bug: 'It copies only the answer out of the item, and then compares a missing hash.',
    edits: [['answerFrom(item, claim.fingerprint)', 'answerFrom({ response: item.response }, claim.fingerprint)']],
  },
});
