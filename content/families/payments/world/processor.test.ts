import { expect, test } from 'vitest';
import { dayMs } from '#contract/time-units.ts';
import { newProcessor, processor, type ProcessorState } from './processor.ts';

const order = { amount: 1999, currency: 'EUR', cardToken: 'tok_4242', idempotencyKey: 'order-81' };
const charged = (state: ProcessorState, now: number, differs = {}) =>
  processor.apply(state, { charge: { ...order, ...differs }, declines: false }, { now, client: 0, line: 0, draw: 0 });
const first = charged(newProcessor, 0);

test.each([{ amount: 4500 }, { currency: 'USD' }, { cardToken: 'tok_1881' }])(
  'the processor refuses a used key with %j, and still repeats the first charge',
  (differs) => {
    const { state, answer } = charged(first.state, 10, differs);
    expect(answer).toEqual({ decision: { kind: 'refused', code: 'KEY_REUSED' }, moved: null });
    expect(charged(state, 20).answer).toEqual({ decision: first.answer.decision, moved: null });
  },
);

test('the processor forgets a key after 24 hours', () => {
  expect(charged(first.state, dayMs - 1).answer.moved).toBeNull();
  expect(charged(first.state, dayMs).answer.moved).toMatchObject({ id: 'ch_2' });
});
