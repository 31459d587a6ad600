import type { Kata } from '#content/kata-definition/kata.ts';

export const kata: Kata = {
  slug: 'payments-on-dynamodb',
  variantOf: 'idempotent-payments',
  title: 'Idempotent payments on DynamoDB',
  shortTitle: 'DynamoDB',
  summary: 'Move money once, despite stale reads and writes that arrive twice.',
  limitMinutes: 30,
  stages: ['one-payment', 'retries', 'duplicates', 'failures', 'handler'],
  languages: ['typescript', 'javascript', 'python', 'go'],
  source: 'DynamoDB’s developer guide: conditions, reads and time to live',
  schedules: 1200,
  steerable: true,
  concepts: ['failure-models', 'replication', 'idempotency'],
  required: false,
};
