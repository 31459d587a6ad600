import type { Script } from '#content/opening/script.ts';

const store = 2;
const processor = 3;
const request = { kind: 'request', arrives: 'after', key: 'order-81', body: 0, reordered: false };

export const script: Script = {
  paragraphs: [
    'A customer pays, and no answer comes. Did the money move? Their app, the **client**, cannot know, so it **retries**. Your handler must be **idempotent**: a repeated request has no further effect.',
    'Each payment has a unique **key**. Your handler **claims** it in the **store**, a shared database, with one **atomic** insert that fails if the key exists. The winner asks the card **processor** to charge, and stores the answer for retries.',
    'The processor’s answer can be lost too. So every charge passes the key on, **downstream**, and the processor recognises a repeat.',
  ],
  concepts: ['idempotency', 'failure-models'],
  caption: 'A lost answer, a retry, one charge',
  solution: 'refuses-and-releases.ts',
  rule: 'money-moves-once-per-key',
  schedule: [
    { ...request, ms: 0, lost: true },
    { ...request, ms: 8, lost: false },
    // A quick charge keeps the picture short.
    { kind: 'slow', request: 0, on: 'charge', nth: 0, ms: 8 },
  ],
  steps: [
    {
      event: { node: store, sent: [{ to: 0, type: 'insert → true' }], state: { 'order-81': 'in_progress' } },
      sentence: 'Request A claims the key “order-81” before any money moves.',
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
      event: { node: store, ledger: { record: { status: 'completed', response: '201, ch_1' } } },
      sentence: 'Before it responds, it stores its answer: status 201, paid with ch_1.',
    },
    {
      event: { node: 0, state: { answer: 201, lost: true } },
      sentence: 'The response is lost, so the client cannot tell whether it has paid.',
    },
    {
      event: { node: store, message: { body: { key: 'order-81' } }, sent: [{ to: 1, type: 'insert → false' }] },
      sentence: 'It retries as request B, whose insert fails because the key is taken.',
    },
    {
      event: { node: 1, state: { answer: 201, body: { id: 'ch_1' } } },
      sentence: 'Request B repeats the stored answer. The request arrived twice, and the money moved once.',
    },
  ],
};
