import type { Script } from '#content/opening/script.ts';

const table = 2;
const processor = 3;
const request = { kind: 'request', arrives: 'after', key: 'order-81', body: 0, reordered: false };

export const script: Script = {
  paragraphs: [
    'A client that gets no answer **retries**, and must not pay twice. So your handler **claims** the payment’s unique **key**, asks the card **processor** to charge, and stores the answer for retries.',
    'Here each key is an **item**, a row in **DynamoDB**, Amazon’s key-value database. A write can have a **condition**, such as “this key is free”. A read can be **stale**, and lack the latest writes.',
    'DynamoDB’s library, the SDK, retries too, so your claim can arrive twice and find the key taken, by itself. A random id lets you recognise your own.',
  ],
  concepts: ['idempotency', 'replication'],
  caption: 'A claim arrives twice',
  solution: 'plain.js',
  rule: 'own-write-recognised',
  schedule: [
    { ...request, ms: 0, lost: true },
    { ...request, ms: 8, lost: false },
    // A quick charge keeps the picture short.
    { kind: 'slow', request: 0, on: 'charge', nth: 0, ms: 8 },
    { kind: 'sent-twice', request: 0, nth: 0, ms: 8 },
  ],
  spelling: { putItem: 'PutItem' },
  steps: [
    {
      event: { node: table, sent: [{ arrives: [] }], ledger: { record: { key: 'order-81', by: 'A' } } },
      sentence: 'Request A claims the key “order-81” with a random id, but DynamoDB’s reply is lost.',
    },
    {
      event: { node: table, message: { from: 0 }, ledger: { refused: true, found: 'A’s claim' } },
      sentence: 'The SDK writes again. The key is taken, so the condition fails.',
    },
    {
      event: { node: 0, message: { type: 'ConditionalCheckFailedException' }, sent: [{ to: processor }] },
      sentence: 'The error includes the item. Request A finds its own id there, so it may charge.',
    },
    {
      event: { node: processor, ledger: { moved: { charge: 'ch_1' } } },
      sentence: 'The processor moves the money, as charge ch_1.',
    },
    {
      event: { node: 0, state: { answer: 201, lost: true } },
      sentence: 'Request A stores its answer, but its response is lost.',
    },
    {
      event: { node: table, message: { from: 1 }, ledger: { refused: true, found: 'A’s answer' } },
      sentence: 'The retry, request B, fails the condition, and finds another id and a stored answer.',
    },
    {
      event: { node: 1, state: { answer: 201, body: { id: 'ch_1' } } },
      sentence: 'It repeats that answer. Three claims arrived, and the money moved once.',
    },
  ],
};
