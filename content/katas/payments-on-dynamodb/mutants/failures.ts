/** Mutants that mishandle an error or their last write. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'throttled-means-in-progress': {
    of: 'plain.js',
    killedBy: 'unavailable-is-503',
    bug: 'It answers a failed call as it would a lost race.',
    edits: [["refusal(503, 'The table is unavailable')", "refusal(409, 'The payment is in progress')"]],
  },
  'timeout-means-written': {
    of: 'waits-and-stores.ts',
    killedBy: 'unavailable-is-503',
    bug: 'It assumes that a claim which timed out was written.',
    edits: [['written?.owner === owner', "(error as Error).name === 'TimeoutError'"]],
  },
  'last-write-may-reject': {
    of: 'takes-over.ts',
    killedBy: 'never-rejects',
    bug: 'It does not expect its last write to fail.',
    edits: [['response).catch(() => {});', 'response);']],
  },
  'stores-an-object': {
    of: 'plain.js',
    killedBy: 'calls-as-agreed',
    bug: 'It stores its answer as an object, which is no attribute value.',
    edits: [
      ['response: JSON.stringify(response)', 'response'],
      ['JSON.parse(item.response)', 'item.response'],
    ],
  },
  'answers-before-it-stores': {
    of: 'plain.js',
    killedBy: 'saved-before-answered',
    bug: 'It does not await the write of its answer.',
    edits: [['else await table', 'else void table']],
  },
  'stores-key-reused': {
    of: 'takes-over.ts',
    killedBy: 'first-body-not-locked-out',
    bug: 'It stores the processor’s refusal of another body, which then keeps the key from the first.',
    edits: [['status === 201 || status === 402', 'status < 500']],
  },
  'releases-after-a-decline': {
    of: 'plain.js',
    killedBy: 'declined-is-final',
    bug: 'It releases the key after a decline.',
    edits: [['status >= 500', 'status >= 400']],
  },
  'awaits-only-its-marker': {
    of: 'plain.js',
    killedBy: 'saved-before-answered',
    bug: 'It awaits a note that it has charged, but not the write that stores its answer.',
    edits: [
      [
        'if (response.status >= 500)',
        [
          'await table.updateItem(key, { set: { charged: true } }, { condition: mine }).catch(() => {});',
          'if (response.status >= 500)',
        ],
      ],
      ['else await table.putItem', 'else table.putItem'],
    ],
  },
  'decline-has-a-time': {
    of: 'takes-over.ts',
    killedBy: 'declined-is-final',
    bug: 'Its 402 says when the card was declined, so a takeover builds another one.',
    edits: [
      ['{ charges }: Environment', '{ charges, now }: Environment'],
      ['?? 503, code)', "?? 503, code + ' at ' + now())"],
    ],
  },
  'note-overtakes-the-answer': {
    of: 'waits-and-stores.ts',
    killedBy: 'saved-before-answered',
    bug: 'It awaits a note that it has finished, but not the write of its answer before it.',
    edits: [
      [
        'else await table.updateItem(key, { set: { response: JSON.stringify(response) } }, { condition }).catch(() => {});',
        [
          'else void table.updateItem(key, { set: { response: JSON.stringify(response) } }, { condition }).catch(() => {});',
          'await table.updateItem(key, { set: { finished: true } }, { condition }).catch(() => {});',
        ],
      ],
    ],
  },
  'gives-up-after-six-attempts': {
    of: 'read-and-swap.ts',
    killedBy: 'transient-failure-stored-or-released',
    bug: 'It counts a key’s attempts, and answers 409 for good after six.',
    edits: [
      [
        'const expiresAt = live',
        [
          'const attempts = Number(seen?.attempts ?? 0) + 1;',
          "if (attempts > 6) return refusal(409, 'Too many attempts');",
          'const expiresAt = live',
        ],
      ],
      ['now(), expiresAt }', 'now(), expiresAt, attempts }'],
    ],
  },
});
