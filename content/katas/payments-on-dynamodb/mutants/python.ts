/** Mutants that are typical of Python: one bug each, with the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

const of = 'claim-or-withdraw.py';

export default mutants({
  'expiry-in-snake-case': {
    of,
    killedBy: 'every-item-expires',
    bug: 'Spells the attribute expires_at, which is not the table’s time to live.',
    edits: [
      ['"expiresAt": seconds', '"expires_at": seconds'],
      ['Attr("expiresAt")', 'Attr("expires_at")'],
    ],
  },
  'built-in-timeout-error': {
    of,
    killedBy: 'never-rejects',
    bug: 'Catches Python’s own TimeoutError, which is not the table’s.',
    edits: [['except TableError:', 'except TimeoutError:']],
  },
  'base-class-caught-first': {
    of,
    killedBy: 'replay-repeats-the-answer',
    bug: 'Catches TableError first, so a failed condition looks like an outage.',
    edits: [
      [
        'except ConditionalCheckFailed as failed:',
        [
          'except TableError:',
          '    await release(table, key, mine)',
          '    return refusal(503, "The table is unavailable")',
          'except ConditionalCheckFailed as failed:',
        ],
      ],
      [
        [
          'except TableError:',
          '    await release(table, key, mine)  # The claim may have been written.',
          '    return refusal(503, "The table is unavailable")',
        ],
        '',
      ],
    ],
  },
});
