/** Mutants that claim or take over wrongly. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'puts-without-a-condition': {
    of: 'read-and-swap.ts',
    killedBy: 'one-create-at-a-time',
    bug: 'It trusts its consistent read, and writes without a condition.',
    edits: [[', { condition: { or: unchanged } }', '']],
  },
  'takeover-ignores-the-owner': {
    of: 'takes-over.ts',
    killedBy: 'one-create-at-a-time',
    bug: 'Its takeover does not name the old owner, so two retries can both succeed.',
    edits: [['ownedBy(String(item.owner))', "{ attributeExists: 'pk' }"]],
  },
  'takeover-for-another-body': {
    of: 'takes-over.ts',
    killedBy: 'left-claim-keeps-its-body',
    bug: 'It takes over an abandoned claim without comparing the body’s hash.',
    edits: [[' || item.fingerprint !== fingerprint', '']],
  },
  'claim-time-in-seconds': {
    of: 'read-and-swap.ts',
    killedBy: 'young-claim-left-alone',
    bug: 'It writes the claim’s time in seconds and reads it as milliseconds, so every claim looks abandoned.',
    edits: [['claimedAt: now()', 'claimedAt: seconds()']],
  },
  'downstream-key-per-owner': {
    of: 'takes-over.ts',
    killedBy: 'crash-charged-once',
    bug: 'Each owner sends its own downstream key, so a takeover charges again.',
    edits: [['charge(environment, key, request)', 'charge(environment, owner, request)']],
  },
  'receipt-name-is-a-valid-key': {
    of: 'plain.js',
    killedBy: 'different-keys-are-different-payments',
    bug: 'It writes a receipt, whose name is another payment’s key.',
    edits: [
      [
        'const response = await charge(charges, key, request.body);',
        [
          'const response = await charge(charges, key, request.body);',
          'await table.putItem({ pk: `RECEIPT#${key}`, status: response.status, expiresAt: claim.expiresAt }).catch(() => {});',
        ],
      ],
    ],
  },
  'hashed-receipt-name-clashes': {
    of: 'plain.js',
    killedBy: 'different-keys-are-different-payments',
    bug: 'It hashes its names, but a receipt still has the name of another payment’s entry.',
    edits: [
      ['pk: key', 'pk: hash(key)'],
      ['deleteItem(key', 'deleteItem(claim.pk'],
      [
        'const response = await charge(charges, key, request.body);',
        [
          'const response = await charge(charges, key, request.body);',
          'await table.putItem({ pk: hash(`RECEIPT#${key}`), expiresAt: claim.expiresAt }).catch(() => {});',
        ],
      ],
    ],
  },
});
