/** Sends a handler one payment after another, without a world and without faults, to replay a prompt's example. */
import { randomUUID } from 'node:crypto';
import { type ChargeRequest, newProcessor, processor } from '../processor.ts';
import { epochMs } from '../schedule.ts';
import type { Store } from '../store.ts';
import type { bareStore } from './bare-store.ts';

type Handler = (request: never, environment: never) => Promise<{ status: number; body: unknown }>;

/** Each payment returns its answer as the prompts write it, such as "201, ch_1", and the total charged so far. */
export function payerOn(
  { member, functions }: Pick<Store, 'member' | 'functions'>,
  store: Pick<ReturnType<typeof bareStore>, 'now' | 'call'>,
  handlePayment: Handler,
) {
  let state = newProcessor;
  let total = 0;
  const failure = (fields: object) => Promise.reject(Object.assign(new Error(), fields));

  function call(name: string, ...args: unknown[]) {
    const answer = store.call(name, ...args) as { error?: string; item?: unknown } | null;
    return answer?.error ? failure({ name: answer.error, item: answer.item }) : Promise.resolve(answer);
  }

  function create(charge: ChargeRequest) {
    const step = processor.apply(state, { charge, declines: false }, { now: store.now, client: 0, line: 0, draw: 0 });
    const { decision, moved } = step.answer;
    ({ state } = step);
    total += moved?.amount ?? 0;
    return decision.kind === 'charged' ? Promise.resolve(decision.charge) : failure({ code: decision.code });
  }

  const environment = {
    [member]: Object.fromEntries(Object.keys(functions).map((name) => [name, call.bind(null, name)])),
    charges: { create },
    hash: JSON.stringify,
    uuid: randomUUID,
    now: () => epochMs + store.now,
  };

  return async (key: string, amount: number) => {
    const request = { headers: { 'idempotency-key': key }, body: { amount, currency: 'EUR', card_token: 'card' } };
    const { status, body } = await handlePayment(request as never, environment as never);
    const { id } = body as { id?: string };
    return { answer: id === undefined ? `${status}` : `${status}, ${id}`, total };
  };
}
