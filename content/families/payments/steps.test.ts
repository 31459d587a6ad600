// @slow
import { describe, expect, test } from 'vitest';
import { readShippedMaterial } from '#content/kata-files/material.ts';
import { sectionSource } from '#content/kata-text/sections.ts';
import { builtBySteps, expectToFollowSteps, sharesOfSteps } from '#content/testing/follows-steps.ts';
import { expectToFallShort, type StepMistake } from '#content/testing/step-mistakes.ts';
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

test.each([table, redis, dynamodb])('the short prompt of %s names the downstream key', async (kata) => {
  const material = await readShippedMaterial(kata);
  for (const language of Object.keys(material.texts.contracts) as Language[]) {
    const [task] = material.textsIn(language).prompt.short;
    expect(sectionSource(task!), language).toMatch(/the request’s key as its downstream (key|`idempotency(K|_k)ey`)/);
  }
});
