/** Levels in which the client is told something untrue. */
import type { Level } from '#content/levels/level.ts';

export const answerLevels: readonly Level[] = [
  {
    id: 'claim-taken-for-success',
    title: 'Get the answer “paid” before any money moves',
    goal: 'paid-without-money',
    setup: { requests: 2 },
    edits: [{ right: "\n  return answer(409, 'busy');", wrong: "\n  return answer(200, 'paid');" }],
    excerpt: {
      from: '// Null means',
      lines: 14,
      note: 'Each payment has a unique key. A request claims it by inserting it into the store (a database), has the processor charge the card, and saves its response. A retry repeats the request with the same key, so its `insert` returns false. Ignore `takeOver`, which replaces only a claim that is minutes old.',
    },
    hints: [
      'What does a retry answer if the key is claimed, but no response is saved yet?',
      'Let A claim the key, and leave its charge on its way. Then let a retry overtake it.',
      'Let A’s `insert` take effect. Send a retry. Choose B’s `insert` and let it take effect, then B’s `get`.',
    ],
    shortest: ['effect A', 'retry', 'effect B', 'effect B'],
    bug: 'a claimed key counts as paid',
    text: 'A claim only says that another request has started. Its charge may still fail, after the shop has sent the goods. Until a response is saved, tell the client to come back:',
  },
  {
    id: 'timeout-taken-for-decline',
    title: 'Charge the card, but get the answer “declined”',
    goal: 'declined-but-charged',
    setup: { requests: 2 },
    edits: [{ right: "error.code === 'CARD_DECLINED'", wrong: "error.code !== 'CHARGE_UNAVAILABLE'" }],
    excerpt: {
      from: 'async function charge',
      lines: 16,
      note: '`create` throws `CARD_DECLINED` for a bad card, `CHARGE_UNAVAILABLE` if the call fails, and `CHARGE_TIMEOUT` if its answer is lost.',
    },
    hints: [
      'Can `create` throw although the money has moved?',
      'Let the processor charge the card, but keep the handler from hearing of it.',
      'Let A’s `insert` take effect. Choose “Charge, no answer”. Let its `update` take effect.',
    ],
    shortest: ['effect A', 'lose A', 'effect A'],
    bug: 'a timeout counts as a decline',
    text: 'A timeout says nothing about the money: either the call or its answer was lost. This customer has paid, and will now pay again with another card. Say “declined” only if the processor does:',
  },
  {
    id: 'replay-before-comparing',
    title: 'Get a receipt for the wrong amount',
    goal: 'wrong-receipt',
    setup: { requests: 2 },
    edits: [
      {
        right: `  if (old.requestHash !== mine.requestHash)
    return answer(422, 'key reused');
  if (old.response) return old.response;`,
        wrong: `  if (old.response) return old.response;
  if (old.requestHash !== mine.requestHash)
    return answer(422, 'key reused');`,
      },
    ],
    excerpt: {
      from: '// Null means',
      lines: 14,
      note: 'The answer “paid” is the receipt. `requestHash` stands for a request’s amount, currency and card.',
    },
    hints: [
      'The handler compares the hashes. Does every answer come after that?',
      'Finish one payment, then use its key for another amount.',
      'Let A’s three calls take effect. Send 45.00 EUR instead, and let B’s two calls take effect.',
    ],
    shortest: ['effect A', 'effect A', 'effect A', 'other', 'effect B', 'effect B'],
    bug: 'the saved answer goes to anyone with the key',
    text: 'Clients choose their keys, and may use one twice by mistake or on purpose. A saved answer is true only of the request that produced it. Compare the hashes before you replay the answer:',
  },
];
