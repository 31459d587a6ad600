import { expect, test } from 'vitest';
import { bareStore } from '#content/families/payments/world/testing/bare-store.ts';
import { payerOn } from '#content/families/payments/world/testing/payer.ts';
import { importSolution, readExample } from '#content/testing/prompt-example.ts';
import { redis } from './world/redis.ts';

const { rows } = await readExample('payments-on-redis');
const { handlePayment } = await importSolution<{ handlePayment: Parameters<typeof payerOn>[2] }>(
  'payments-on-redis',
  'plain.js',
);

test('a solution answers and charges as the example shows', async () => {
  const store = bareStore(redis, redis.initial({ requests: [], troubles: [], turns: [] }));
  const pay = payerOn(redis, store, handlePayment);
  expect(rows).toHaveLength(3);
  for (const [before, amount, answer, total] of rows) {
    if (before) {
      store.apply(redis.failover!(Infinity));
      expect(store.call('get', 'key'), before).toBeNull();
    }
    expect(await pay('key', Number(amount))).toEqual({ answer, total: Number(total) });
  }
});
