/** Mutants that misjudge a write that failed or arrived twice. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'refuses-its-own-claim': {
    of: 'plain.js',
    killedBy: 'own-write-recognised',
    bug: 'It takes every failed condition for another request’s claim.',
    edits: [
      [
        [
          '// A put that arrives twice finds its own item.',
          'if (item.owner !== claim.owner) return answerFrom(item, claim.fingerprint);',
        ],
        'return answerFrom(item, claim.fingerprint);',
      ],
    ],
  },
  'waits-for-itself': {
    of: 'waits-and-stores.ts',
    killedBy: 'own-write-recognised',
    bug: 'Its condition refuses its own item, so it waits for an answer that only it could store.',
    edits: [['expired, ownedBy(owner)]', 'expired]']],
  },
  'refuses-its-own-takeover': {
    of: 'takes-over.ts',
    killedBy: 'own-write-recognised',
    bug: 'It recognises a repeated claim, but not a repeated takeover.',
    edits: [
      ['{ condition: unchanged }).catch(itemOf)', '{ condition: unchanged }).catch((error) => itemOf(error) && item)'],
    ],
  },
  'owner-is-the-time': {
    of: 'plain.js',
    killedBy: 'one-create-at-a-time',
    bug: 'It recognises its claim by the time, which a duplicate may share.',
    edits: [['owner: uuid()', 'owner: now()']],
  },
  'any-claim-for-its-body-is-its-own': {
    of: 'plain.js',
    killedBy: 'charged-with-a-claim',
    bug: 'It recognises its claim by the body’s hash, which every duplicate shares.',
    edits: [['item.owner !== claim.owner', 'item.response || item.fingerprint !== claim.fingerprint']],
  },
  'release-without-a-condition': {
    of: 'takes-over.ts',
    killedBy: 'one-create-at-a-time',
    bug: 'It releases with a plain delete, whose repeat can remove the next request’s claim.',
    edits: [['deleteItem(key, { condition })', 'deleteItem(key)']],
  },
  'leaves-an-uncertain-claim': {
    of: 'plain.js',
    killedBy: 'one-failure-does-not-lock',
    bug: 'It assumes that a claim which timed out was not written.',
    edits: [['await release(); // The claim may have been written.', '']],
  },
  'new-owner-per-attempt': {
    of: 'takes-over.ts',
    killedBy: 'one-failure-does-not-lock',
    bug: 'It repeats a failed claim under a new id, and so does not recognise the first attempt.',
    edits: [
      ['const owner = environment.uuid();', "let owner = '';"],
      [
        'claimKey(environment, key, fingerprint, owner)',
        'claimKey(environment, key, fingerprint, (owner = environment.uuid()))',
      ],
    ],
  },
});
