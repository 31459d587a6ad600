import { describe, expect, test } from 'vitest';
import table from '#content/katas/idempotent-payments/suite/index.ts';
import dynamodb from '#content/katas/payments-on-dynamodb/suite/index.ts';
import redis from '#content/katas/payments-on-redis/suite/index.ts';
import { applied, type Edit } from '#content/testing/mutants.ts';
import { solutionsOf } from '#content/testing/solutions.ts';
import { brokenIn } from '../testing/broken-in.ts';

/** By kata: a statement that notes the body for a day, over the note of any earlier request for the key. */
const audits = {
  'idempotent-payments':
    '(await store.insert(`audit:${key}`, pending(), { ttlMs: dayMs })) || (await store.update(`audit:${key}`, pending()));',
  'payments-on-redis': 'await redis.set(`audit:${key}`, fingerprint + token, { PX: dayMs });',
  'payments-on-dynamodb':
    'await environment.table.putItem({ pk: `audit:${key}`, fingerprint, expiresAt: environment.now() / 1000 + lifeSeconds });',
};

describe.each([
  ['idempotent-payments', table],
  ['payments-on-redis', redis],
  ['payments-on-dynamodb', dynamodb],
] as const)('%s', (slug, suite) => {
  const { source } = solutionsOf(slug).find(({ file }) => file === 'record-then-lock.ts')!;

  test('a retry may lock a key at once if a dead server had only recorded the body', async () => {
    expect(await brokenIn(suite, 'crashes', source)).toEqual({});
  });

  test('an audit row with the body’s hash is no claim, so another body may replace it', async () => {
    const audited: Edit = ['  try {\n    const known =', `try { ${audits[slug]} const known =`];
    expect(await brokenIn(suite, 'takeovers', applied([audited], source))).toEqual({});
  });
});
