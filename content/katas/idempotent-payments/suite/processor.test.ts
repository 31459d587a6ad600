import { expect, test } from 'vitest';
import { createProcessor } from './processor.ts';

const order = { amount: 1999, currency: 'EUR', cardToken: 'tok_4242', idempotencyKey: 'order-81' };

test.each([{ amount: 4500 }, { currency: 'USD' }, { cardToken: 'tok_1881' }])(
  'the processor refuses a used key with %j, and still repeats the first charge',
  (differs) => {
    const processor = createProcessor();
    const first = processor.charge(order, 0, 0);
    expect(processor.charge({ ...order, ...differs }, 1, 10)).toEqual({ kind: 'refused', code: 'KEY_REUSED' });
    expect(processor.charge(order, 2, 20)).toEqual(first);
    expect(processor.ledger).toHaveLength(1);
  },
);
