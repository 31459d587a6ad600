import type { Script } from '#content/opening/script.ts';

const redis = 2;
const processor = 3;
const request = { kind: 'request', arrives: 'after', key: 'order-81', body: 0, reordered: false };

export const script: Script = {
  paragraphs: [
    'A client that gets no answer **retries**, and must not pay twice. So your handler **claims** the payment’s unique **key**, asks the card **processor** to charge, and stores the answer for retries.',
    '**Redis** is a fast store that deletes each key after its **time to live**. It confirms a write before copying it to a spare server. In a **failover** the spare takes over, and the latest writes can vanish.',
    'A retry may then find its key free. So every charge passes the key on, **downstream**, and the processor recognises a repeat.',
  ],
  concepts: ['idempotency', 'replication'],
  caption: 'Redis forgets a payment',
  solution: 'plain.js',
  rule: 'failover-charged-once',
  schedule: [
    { ...request, ms: 0, lost: true },
    { ...request, ms: 8, lost: false },
    // A quick charge keeps the picture short.
    { kind: 'slow', request: 0, on: 'charge', nth: 0, ms: 8 },
    { kind: 'slow', request: 1, on: 'charge', nth: 0, ms: 8 },
    { kind: 'failover', request: 0, on: 'store', nth: 1, writes: 2 },
  ],
  spelling: { null: 'nil' },
  steps: [
    {
      event: {
        node: redis,
        message: { body: { options: { NX: true } } },
        ledger: { record: { key: 'order-81', by: 'A' } },
      },
      sentence: 'Request A claims the key “order-81” with SET NX, which writes only a new key.',
    },
    {
      event: {
        node: processor,
        message: { body: { idempotencyKey: 'order-81' } },
        ledger: { moved: { charge: 'ch_1' } },
      },
      sentence: 'It passes the key to the processor, which moves the money as charge ch_1.',
    },
    {
      event: { node: redis, kind: 'restart', ledger: { undone: ['A’s claim', 'A’s answer'] } },
      sentence: 'Request A stores its answer, but a failover loses the claim and the answer.',
    },
    {
      event: { node: 0, state: { answer: 201, lost: true } },
      sentence: 'The response is lost too, so the client retries.',
    },
    {
      event: { node: redis, ledger: { record: { status: 'in_progress', by: 'B' } } },
      sentence: 'The retry, request B, finds the key free and claims it.',
    },
    {
      event: { node: processor, sent: [{ to: 1, type: 'create → ch_1' }], state: { 'money moved': 1 } },
      sentence: 'The processor knows the key, and returns ch_1 without moving money.',
    },
    {
      event: { node: 1, state: { answer: 201, body: { id: 'ch_1' } } },
      sentence: 'Request B stores that answer. Redis forgot the payment, yet the money moved once.',
    },
  ],
};
