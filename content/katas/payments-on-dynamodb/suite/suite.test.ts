// @slow
import { testVariant } from '#content/families/payments/suite/testing/variant-tests.ts';
import { dynamodb } from '../world/dynamodb.ts';
import suite from './index.ts';
import { expiredItems, repeatedWrites, staleReads } from './schedules.ts';

testVariant({
  slug: 'payments-on-dynamodb',
  suite,
  store: dynamodb,
  directed: [...repeatedWrites, ...staleReads, ...expiredItems],
  pinned: '7eaa0395fdda9014',
  sentences: {
    'release-without-a-condition': 'deleted B’s claim with the second attempt of its deleteItem',
    'expired-item-blocks-the-claim': 'had expired but was still there',
    'takeover-ignores-the-owner': 'overwrote B’s claim with its updateItem just after that',
    'claim-keeps-the-old-answer': 'it got that old charge',
    'looks-for-its-claim-with-a-stale-read': 'Request A’s getItem at 16 ms was stale',
  },
  changes: {
    'rounds its 24 hours down to a second': [null, ['86_400 + 60', '86_400']],
    'uses all ten minutes of tolerance': [null, ['86_400 + 60', '87_000'], ['Math.floor', 'Math.ceil']],
    'keeps its item two seconds too long': ['every-item-expires', ['86_400 + 60', '87_002']],
    'frees its key two seconds early': ['keys-live-24-hours', ['86_400 + 60', '86_398']],
  },
  habits: {
    'does not await a note that it has finished': [
      'waits-and-stores.ts',
      [
        '// A 422 means',
        ['void table.updateItem(key, { set: { finished: true } }, { condition }).catch(() => {});', '// A 422 means'],
      ],
    ],
    'stores a transient failure at the sixth attempt': [
      'read-and-swap.ts',
      ['now(), expiresAt }', 'now(), expiresAt, attempts: Number(seen?.attempts ?? 0) + 1 }'],
      ['if (isFinal(response))', 'if (isFinal(response) || (response.status >= 500 && Number(claim.attempts) >= 6))'],
    ],
  },
});
