import { expect, test } from 'vitest';
import { toleranceMs } from '#content/families/payments/world/schedule.ts';
import { bareStore } from '#content/families/payments/world/testing/bare-store.ts';
import { payerOn } from '#content/families/payments/world/testing/payer.ts';
import { importSolution, readExample } from '#content/testing/prompt-example.ts';
import { dayMs } from '#contract/time-units.ts';
import { dynamodb } from './world/dynamodb.ts';

const { rows } = await readExample('payments-on-dynamodb');
const { handlePayment } = await importSolution<{ handlePayment: Parameters<typeof payerOn>[2] }>(
  'payments-on-dynamodb',
  'plain.js',
);

test('a solution answers and charges as the example shows', async () => {
  const store = bareStore(dynamodb, dynamodb.initial({ requests: [], troubles: [], turns: [] }));
  const pay = payerOn(dynamodb, store, handlePayment);
  expect(rows).toHaveLength(4);
  for (const [before, amount, answer, total] of rows) {
    if (before) {
      store.now += dayMs + toleranceMs;
      expect(store.call('getItem', 'key'), before).toHaveProperty('response');
    }
    expect(await pay('key', Number(amount))).toEqual({ answer, total: Number(total) });
  }
});
