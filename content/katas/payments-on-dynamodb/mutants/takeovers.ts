/** Mistakes with a claim that is abandoned, or only looks so. */
import { type Edit, mutants } from '#content/testing/mutants.ts';

const takeover =
  'return table.updateItem(key, { set: { owner, claimedAt: now() } }, { condition: unchanged }).catch(itemOf);';
const checksOnlyTheOwner: Edit = [
  "{ and: [ownedBy(String(item.owner)), { attributeNotExists: 'response' }] }",
  'ownedBy(String(item.owner))',
];

export default mutants({
  'takes-over-a-finished-item': {
    of: 'takes-over.ts',
    killedBy: 'no-reprocessing',
    bug: 'Its takeover checks only the owner, who may have finished on a second try while the item was on its way.',
    edits: [
      checksOnlyTheOwner,
      [
        'const response = await charge(environment, key, request);',
        [
          'let response = await charge(environment, key, request);',
          'if (response.status >= 500) response = await charge(environment, key, request);',
        ],
      ],
    ],
  },
  'takes-over-after-a-repeated-save': {
    of: 'takes-over.ts',
    killedBy: 'no-reprocessing',
    bug: 'Its takeover checks only the owner, whose second save may have landed while the item was on its way.',
    edits: [
      checksOnlyTheOwner,
      [
        'response).catch(() => {});',
        'response).catch(() => settle(environment, key, owner, response)).catch(() => {});',
      ],
    ],
  },
  'deletes-an-abandoned-claim': {
    of: 'takes-over.ts',
    killedBy: 'left-claim-keeps-its-body',
    bug: 'It deletes an abandoned claim and answers 409, for the next retry to start afresh.',
    edits: [[takeover, 'return table.deleteItem(key, { condition: unchanged }).then(() => undefined, itemOf);']],
  },
  'takeover-deletes-then-writes': {
    of: 'takes-over.ts',
    killedBy: 'left-claim-keeps-its-body',
    bug: 'It deletes an abandoned claim before it writes its own, so the key is free in between.',
    edits: [
      [
        takeover,
        [
          'await table.deleteItem(key, { condition: unchanged }).catch(itemOf);',
          'const set = { ...claim, claimedAt: now(), expiresAt: item.expiresAt };',
          'return table.updateItem(key, { set }, { condition: free }).catch(itemOf);',
        ],
      ],
    ],
  },
  'takeover-time-outlives-its-day': {
    of: 'takes-over.ts',
    killedBy: 'one-create-at-a-time',
    bug: 'The time of a takeover stays in an expired item, so the next day’s claim looks abandoned.',
    edits: [
      ['!item || item.response', '!item || item.owner === owner || item.response'],
      ['Number(item.claimedAt)', 'Number(item.takenAt ?? item.claimedAt)'],
      ['{ owner, claimedAt: now() }', '{ owner, takenAt: now() }'],
    ],
  },
  'takes-over-after-a-repeated-claim': {
    of: 'takes-over.ts',
    killedBy: 'no-reprocessing',
    bug: 'Its takeover checks only the owner, who may have been slow to learn of its own claim.',
    edits: [checksOnlyTheOwner],
  },
});
