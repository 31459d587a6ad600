import { expect, test } from 'vitest';
import { importSolution, readExample } from '#content/testing/prompt-example.ts';
import type * as Api from './api.d.ts';

const { rows } = await readExample('idempotent-payments');
const { handlePayment } = await importSolution<typeof Api>('idempotent-payments', 'refuses-and-releases.ts');

/** Nothing fails, and the processor does not deduplicate: every call to it adds an amount to `charged`. */
function faultlessEnvironment(charged: number[]): Api.Environment {
  const records = new Map<string, Api.IdempotencyRecord>();
  return {
    store: {
      insert(key, record) {
        const free = !records.has(key);
        if (free) records.set(key, record);
        return Promise.resolve(free);
      },
      get: (key) => Promise.resolve(records.get(key) ?? null),
      update(key, changes) {
        const record = records.get(key);
        if (record) records.set(key, { ...record, ...changes });
        return Promise.resolve(record !== undefined);
      },
      delete: (key) => Promise.resolve(void records.delete(key)),
    },
    charges: {
      create({ amount, currency }) {
        charged.push(amount);
        return Promise.resolve({ id: `ch_${charged.length}`, amount, currency });
      },
    },
    hash: (value) => JSON.stringify(value),
    now: () => 0,
    sleep: () => Promise.resolve(),
  };
}

test('a reference solution answers and charges as the example shows', async () => {
  const charged: number[] = [];
  const environment = faultlessEnvironment(charged);
  expect(rows).toHaveLength(4);
  for (const [key, amount, answer, total] of rows) {
    const body = { amount: Number(amount), currency: 'eur', card_token: 'card' };
    const response = await handlePayment({ headers: { 'idempotency-key': key }, body }, environment);
    const { id } = response.body as { id?: string };
    expect(id === undefined ? `${response.status}` : `${response.status}, ${id}`).toBe(answer);
    expect(charged.reduce((sum, one) => sum + one, 0)).toBe(Number(total));
  }
});
