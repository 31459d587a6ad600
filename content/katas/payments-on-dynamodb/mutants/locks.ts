/** Mistakes with a lock that follows the record of the body. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'lock-after-a-record-is-too-short': {
    of: 'record-then-lock.ts',
    killedBy: 'young-claim-left-alone',
    bug: 'Its lock counts as abandoned after 110 seconds.',
    edits: [['120_000', '110_000']],
  },
  'steals-a-live-lock': {
    of: 'record-then-lock.ts',
    killedBy: 'one-create-at-a-time',
    bug: 'It takes an item without an answer for a dead server’s, and replaces the lock at once.',
    edits: [["'response' }, unlocked]", "'response' }]"]],
  },
  'takes-a-lock-that-shows-no-charge': {
    of: 'record-then-lock.ts',
    killedBy: 'one-create-at-a-time',
    bug: 'It takes a lock after five seconds if no charge is marked, although the holder may be about to mark one.',
    edits: [
      [
        'const unlocked: Condition =',
        [
          "const old: Condition = { attribute: 'since', is: '<', value: now() - 5_000 };",
          "const idle: Condition = { and: [old, { attributeNotExists: 'charging' }] };",
          'const unlocked: Condition =',
        ],
      ],
      ["'owner' }, abandoned]", "'owner' }, abandoned, idle]"],
      [
        "refusal(409, 'The payment is in progress');",
        [
          "refusal(409, 'The payment is in progress');",
          'const mark = () => environment.table.updateItem(key, { set: { charging: true } });',
          'const finished = answerFrom(await mark().catch(mark), fingerprint);',
          'if (finished) return finished;',
        ],
      ],
    ],
  },
  'another-body-takes-an-unmarked-claim': {
    of: 'takes-over.ts',
    killedBy: 'left-claim-keeps-its-body',
    bug: 'A claim that is not yet marked as charging makes retries wait, but another body may take it once it is abandoned.',
    edits: [
      [
        'return answerFrom(item, fingerprint);',
        [
          'return answerFrom(item, fingerprint);',
          'const mark = () => environment.table.updateItem(key, { set: { charging: 1 } }, { condition: ownedBy(owner) });',
          'await mark().catch(mark);',
        ],
      ],
      ["remove: ['response']", "remove: ['response', 'charging']"],
      [
        'item.response || item.fingerprint !== fingerprint',
        'item.response || (item.charging && item.fingerprint !== fingerprint)',
      ],
      ['{ set: { owner, claimedAt: now() } }', '{ set: { fingerprint, owner, claimedAt: now() } }'],
    ],
  },
});
