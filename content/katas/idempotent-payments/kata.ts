import type { Kata, LineLimit } from '#content/kata-definition/kata.ts';

export const handlerLimit: LineLimit = { function: 'handlePayment', under: 30 };

export const kata: Kata = {
  slug: 'idempotent-payments',
  track: 'transactions',
  title: 'Idempotent payments API',
  shortTitle: 'Payments',
  summary: 'Move money once, however often the request arrives.',
  limitMinutes: 30,
  stages: ['one-payment', 'retries', 'duplicates', 'failures', 'handler', 'table', 'failure-modes'],
  languages: ['typescript', 'javascript', 'python', 'go'],
  prose: 'argument',
  source: 'IETF draft 07, Idempotency-Key header',
  schedules: 1010,
  lineLimit: handlerLimit,
  steerable: true,
  concepts: ['failure-models', 'idempotency'],
  explanation: {
    question: 'How does a request that arrives many times move money only once?',
    reader: 'someone who has written a payment handler but never protected one against retries.',
  },
  required: true,
  requirement: {
    number: 3,
    demand: 'pass-with-argument',
    title: 'Payments within 30 minutes, with an argument',
    sentence:
      'Idempotent payments passed within the 30-minute limit, with four verified failure modes and a submitted argument.',
    column: { id: 'payments', title: 'Payments' },
    plainWords: {
      title: 'Never charging a customer twice',
      task: 'Within a time limit, write a payment handler that charges at most once despite retries and crashes. Predict how it behaves under four failures, and argue in writing why it is safe.',
    },
  },
  distinctions: [
    {
      rule: 'stale-claim-recovered',
      title: 'Claim recovery after a crash',
      text: 'The handler takes over a claim left behind by a crash.',
    },
  ],
  formerStarters: [
    'b7adf9fd657c0a87',
    '5bbc37a1ca22580c',
    '01f6e0b573e2cfb0',
    'f84c4416a56de0d5',
    '58f31b0e017699f9',
    '7dcc82a07db1a317',
    '301dc70e7d5bdca0',
    '63d1e385470bddc5',
    '14d124348a0aa1f3',
  ],
};
