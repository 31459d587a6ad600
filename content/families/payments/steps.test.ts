// @slow
import { describe, expect, test } from 'vitest';
import { readShippedMaterial } from '#content/kata-files/material.ts';
import { sectionSource } from '#content/kata-text/sections.ts';
import { builtBySteps, expectToFollowSteps, sharesOfSteps } from '#content/testing/follows-steps.ts';
import type { Edit } from '#content/testing/mutants.ts';
import { expectToFallShort, type StepMistake } from '#content/testing/step-mistakes.ts';
import { type Omission, testOmissions } from '#content/testing/step-omissions.ts';
import type { Language } from '#contract/language/languages.ts';
import { inGo } from './testing/in-go.ts';
import { inPython } from './testing/in-python.ts';
import { onATable } from './testing/on-a-table.ts';
import { onDynamodb, onRedis } from './testing/on-real-stores.ts';

const timeout = { timeout: 600_000 };
const table = 'idempotent-payments';
const redis = 'payments-on-redis';
const dynamodb = 'payments-on-dynamodb';

for (const [kata, language, steps, tags] of [
  [table, 'javascript', onATable, ''],
  [redis, 'javascript', onRedis, ' @full'],
  [dynamodb, 'javascript', onDynamodb, ' @full'],
  [table, 'python', inPython, ' @full'],
  [table, 'go', inGo, ' @go @full'],
] as const)
  describe(`${kata} in ${language}`, () => {
    test('no step needs more than a third of the lines', async () => {
      const shares = await sharesOfSteps(language, builtBySteps(kata, language, steps));
      expect(Math.max(...shares)).toBeLessThanOrEqual(1 / 3);
    });

    test(`a learner who follows the steps gains one with each submission${tags}`, timeout, () =>
      expectToFollowSteps(kata, language, builtBySteps(kata, language, steps)),
    );
  });

describe('a usual mistake falls short at its own step', timeout, () => {
  test('a charge without the downstream key moves money twice', () =>
    expectToFallShort(table, onATable, [
      'Release after other failures',
      'unknown-outcome-charged-once',
      [', idempotencyKey: key', ''],
    ]));

  test.each<StepMistake>([
    ['Refuse a missing key', 'missing-key-refused', ['!key', 'key === undefined']],
    ['Repeat the stored answer', 'money-moves-once-per-key', ['await store.insert', 'store.insert']],
    ['Store a decline', 'declined-is-final', ['refusal(402', 'refusal(502']],
    ['Predict a failure', 'failure-modes-hold', ['retryResponse: 201, charges', 'retryResponse: 409, charges']],
  ])('on a table, “%s” names %s @full', (...mistake) => expectToFallShort(table, onATable, mistake));

  test.each<StepMistake>([
    ['Survive the store’s failures', 'never-rejects', ['} catch {}', '} finally {}']],
    ['Let the key expire', 'keys-expire', [', { KEEPTTL: true }', '']],
  ])('on Redis, “%s” names %s @full', (...mistake) => expectToFallShort(redis, onRedis, mistake));

  test.each<StepMistake>([
    ['Let the key expire', 'every-item-expires', ['seconds + ttlMs / 1000', 'now() + ttlMs']],
    ['Read consistently', 'no-answer-from-stale-read', ['consistentRead: true', 'consistentRead: false']],
  ])('on DynamoDB, “%s” names %s @full', (...mistake) => expectToFallShort(dynamodb, onDynamodb, mistake));
});

const firstOmissions: Omission[] = [
  ['the charge', 'answer-names-a-charge', ['await charges.create(chargeOf(body))', "{ id: 'ch_1' }"]],
  ['the 400', 'missing-key-refused', ["if (!key) return refusal(400, 'no key');", '']],
  ['the stored answer', 'no-reprocessing', ['if (found) return', 'if (false) return']],
  ['the 422', 'other-body-refused', ["return refusal(422, 'reused');", ';']],
];
/** `storing` begins the statement that stores the answer, and `releasing` is the one that deletes the claim. */
const failureOmissions = (storing: string, releasing: string, lockRule: string): Omission[] => [
  ['storing the decline', 'declined-is-final', [storing, `if (response.status === 201) ${storing}`]],
  ['the release', lockRule, [releasing, ';']],
];
const without503: Edit = ["return refusal(503, 'no store');", ''];
const locks = 'one-failure-does-not-lock';

testOmissions(table, builtBySteps(table, 'javascript', onATable), [
  ...firstOmissions,
  ['winning the claim', 'charged-with-a-claim', ['claim, options)))', 'claim, options)) && false)']],
  ...failureOmissions('await store.update', 'await store.delete(key);', 'transient-failure-stored-or-released'),
  ['the 503', 'one-create-at-a-time', without503],
  ['the 24 hours', 'keys-expire', ['{ ttlMs }', '{ ttlMs: 7 * ttlMs }']],
  ['the primary key', 'schema-is-a-valid-table', [' PRIMARY KEY', '']],
  ['a true row', 'failure-modes-hold', ["charges: 1, because: 'The record", "charges: 2, because: 'The record"]],
  ['a fourth fault', 'four-failure-modes', ["{ fault: 'charge-declined'", "// { fault: 'charge-declined'"]],
]);

testOmissions(redis, builtBySteps(redis, 'javascript', onRedis), [
  ...firstOmissions,
  ['`NX`', 'one-create-at-a-time', [', { NX: true }', '']],
  ...failureOmissions('await redis.set(key, JSON', 'await redis.del(key);', locks),
  ['the 503', 'unavailable-is-503', without503],
  ['withdrawing', locks, ['await redis.delex(key, { IFEQ: claim }).catch(() => {});', '']],
  ['`PX`', 'keys-expire', [', PX: ttlMs', '']],
  ['`IFEQ`', 'keys-expire', ['KEEPTTL: true, IFEQ: claim', 'KEEPTTL: true']],
]);

testOmissions(dynamodb, builtBySteps(dynamodb, 'javascript', onDynamodb), [
  ...firstOmissions,
  ['the condition', 'one-create-at-a-time', [', { condition: free }', '']],
  ...failureOmissions('await table.putItem({', 'await table.deleteItem(key);', locks),
  ['the 503', 'unavailable-is-503', without503],
  ['withdrawing', locks, ['await table.deleteItem(key, mine).catch(() => {});', '']],
  [
    '`expiresAt`',
    'every-item-expires',
    ['expiresAt: seconds + ttlMs / 1000,', ''],
    ['item.expiresAt >= seconds', '!(item.expiresAt < seconds)'],
  ],
  ['`consistentRead`', 'no-answer-from-stale-read', [', { consistentRead: true }', '']],
  ['checking the owner', 'own-write-recognised', ['if (failure.item.owner !== claim.owner) ', '']],
]);

test.each([table, redis, dynamodb])('the short prompt of %s names the downstream key', async (kata) => {
  const material = await readShippedMaterial(kata);
  for (const language of Object.keys(material.texts.contracts) as Language[]) {
    const [task] = material.textsIn(language).prompt.short;
    expect(sectionSource(task!), language).toMatch(/the request’s key as its downstream (key|`idempotency(K|_k)ey`)/);
  }
});
