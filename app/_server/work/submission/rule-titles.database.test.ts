import { expect, test } from 'vitest';
import { findShippedRule } from '#content/testing/shipped-rule.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { quoted, readRuleTitles } from './rule-titles.ts';

withServerDatabase();

const kata = 'idempotent-payments';
const rule = 'handler-under-30-lines';

test('a rule’s title uses the names of the learner’s language', async () => {
  const nameRule = quoted(await readRuleTitles(publicKatas));
  expect(nameRule(kata, rule)).toBe('“handlePayment is under 30 lines long”');
  expect(nameRule(kata, rule, 'python')).toBe('“handle_payment is under 30 lines long”');
  expect(await findShippedRule(kata, rule, 'python')).toMatchObject({
    title: '`handle_payment` is under 30 lines long',
  });
});
