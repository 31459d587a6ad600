/** The judge's card processor, in the command's process, so that it outlives a server that is killed. */
import { newProcessor, processor } from '#content/families/payments/world/processor.ts';
import type { Movement } from './findings.ts';
import { cards } from './script.ts';
import type { Charged, Order } from './server/messages.ts';

/** Money moves at once, and the answer takes `takesMs`. */
export type Processor = (order: Order, now: number) => { charged: Charged; moved?: Movement; takesMs: number };

export function createProcessor(): Processor {
  let state = newProcessor;
  return (order, now) => {
    const { amount, currency, cardToken } = order;
    const call = { charge: order, declines: cardToken === cards.declined };
    const step = processor.apply(state, call, { now, client: 0, line: 0, draw: 0 });
    state = step.state;
    const { decision, moved } = step.answer;
    return {
      charged: moved && cardToken === cards.timeout ? { code: 'CHARGE_TIMEOUT' } : decision,
      moved: moved ? { id: moved.id, amount, currency, cardToken } : undefined,
      takesMs: cardToken === cards.slow ? 20_000 : 200,
    };
  };
}
