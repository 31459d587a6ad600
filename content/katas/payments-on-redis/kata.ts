import type { Kata } from '#content/kata-definition/kata.ts';

export const kata: Kata = {
  slug: 'payments-on-redis',
  variantOf: 'idempotent-payments',
  title: 'Idempotent payments on Redis',
  shortTitle: 'Redis',
  summary: 'Move money once, even if a failover loses your claim.',
  limitMinutes: 30,
  stages: ['one-payment', 'retries', 'duplicates', 'failures', 'handler'],
  languages: ['typescript', 'javascript', 'python', 'go'],
  source: 'Redis’s documentation: SET, DELEX and replication',
  schedules: 1200,
  steerable: true,
  concepts: ['failure-models', 'replication', 'idempotency'],
  required: false,
};
