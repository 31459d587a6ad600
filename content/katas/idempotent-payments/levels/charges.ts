/** Levels in which the processor is asked for a charge that it should never have seen. */
import type { Level } from '#content/levels/level.ts';

export const chargeLevels: readonly Level[] = [
  {
    id: 'downstream-key-per-attempt',
    title: 'Charge the card twice',
    goal: 'charged-twice',
    setup: { requests: 2 },
    edits: [{ right: 'idempotencyKey: key,', wrong: 'idempotencyKey: key + env.now(),' }],
    excerpt: {
      from: 'async function charge',
      lines: 16,
      note: 'The processor charges once per `idempotencyKey`. After a 502 the handler deletes its claim, so that a retry can start afresh.',
    },
    hints: [
      'Would the processor recognise a second attempt at this payment?',
      'Make A give up its claim although the money has moved. Then try again.',
      'Let A’s `insert` take effect, choose “Charge, no answer”, and let its `delete` take effect. Send a retry, and let B’s `insert` and charge take effect.',
    ],
    shortest: ['effect A', 'lose A', 'effect A', 'retry', 'effect B', 'effect B'],
    bug: 'each attempt has a key of its own',
    text: 'After a timeout, only the processor knows whether the money moved. It can spot the repeat only if the key names the payment, not the attempt. Send the same key every time:',
  },
  {
    id: 'cleans-up-anothers-record',
    title: 'Send a finished payment to the processor again',
    goal: 'finished-then-repeated',
    setup: { requests: 3 },
    edits: [
      {
        right: "    return answer(503, 'try again');",
        wrong: `    const { store } = env;
    await store.delete(key).catch(() => {});
    return answer(503, 'try again');`,
      },
    ],
    excerpt: {
      from: '  try {',
      lines: 11,
      note: 'A payment is finished once the store has saved its answer. `claim` returns null if it wins the key, and otherwise an answer. It throws if a store call fails.',
    },
    hints: [
      'The handler tidies up after an error. Whose record does it delete?',
      'Finish A. Make a retry run into a store error, and then send another.',
      'Let A’s three calls take effect. Send a retry, fail B’s `insert`, and let its `delete` take effect. Send another retry, and let C’s `insert` take effect.',
    ],
    shortest: ['effect A', 'effect A', 'effect A', 'retry', 'fail B', 'effect B', 'retry', 'effect C'],
    bug: 'a request frees a key that it never held',
    text: 'The failed request had claimed nothing, so the record that it deleted was another’s. Now only the processor’s memory prevents a second charge. Free a key only if you hold it:',
  },
  {
    id: 'takeover-without-condition',
    title: 'Have two charges in flight at once',
    goal: 'two-at-once',
    setup: { requests: 3 },
    edits: [{ right: 'store.update(key, mine, {\n    createdAt,\n  });', wrong: 'store.update(key, mine);' }],
    excerpt: {
      from: 'const old =',
      lines: 16,
      note: 'A request gets here if the key is already claimed, and charges if it gets null. `update` returns true if it has changed the record.',
    },
    hints: [
      'A retry may take over an old claim. What can happen between its `get` and its `update`?',
      'Leave a dead server’s claim to grow old. Then let two retries read it before either writes.',
      'Kill A after its `insert`, and wait. Send two retries. Let both `insert` calls take effect, then both `get` calls, then both `update` calls.',
    ],
    shortest: [
      'kill-after A',
      'wait',
      'retry',
      'retry',
      'effect B',
      'effect C',
      'effect B',
      'effect C',
      'effect B',
      'effect C',
    ],
    bug: 'the takeover trusts an earlier read',
    text: 'Both retries saw the abandoned claim, and both overwrote it. A check protects a write only if the store does both in one operation. Update only if the claim is still the one that you read:',
  },
];
