import type { Script } from '#content/opening/script.ts';

const store = 2;
const processor = 3;
const request = { kind: 'request', arrives: 'after', key: 'order-81', body: 0, reordered: false };

export const script: Script = {
  paragraphs: [
    'A customer pays, and no answer comes. Did the money move? Their app, the **client**, cannot know, so it **retries**. Your handler must be **idempotent**: a repeated request has no further effect.',
    'The client gives each payment a unique **key**. Your handler first **claims** that key in the **store**, a database that your servers share. The claim is **atomic**: one insert that fails if the key exists. With a read and then a write, two requests could both find it free. The winner asks the card **processor** to charge, and stores the answer for retries, even if the card is declined.',
    'The processor’s answer can be lost too, after the money moved. So every charge passes the same key on, **downstream**, and the processor recognises a repeat.',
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
      sentence: 'Request A brings the key “order-81”, and claims it with an insert before any money moves.',
    },
    {
      event: {
        node: processor,
        message: { body: { idempotencyKey: 'order-81' } },
        ledger: { moved: { charge: 'ch_1' } },
      },
      sentence: 'It passes the key on to the processor, which moves the money and names this charge ch_1.',
    },
    {
      event: { node: store, ledger: { record: { status: 'completed', response: '201, ch_1' } } },
      sentence: 'Before it responds, request A stores its answer under the key: status 201, paid with ch_1.',
    },
    {
      event: { node: 0, state: { answer: 201, lost: true } },
      sentence: 'The network loses the response, so the client cannot tell whether it has paid.',
    },
    {
      event: { node: store, message: { body: { key: 'order-81' } }, sent: [{ to: 1, type: 'insert → false' }] },
      sentence: 'The client retries with the same key, as request B, whose insert fails because the key is taken.',
    },
    {
      event: { node: 1, state: { answer: 201, body: { id: 'ch_1' } } },
      sentence:
        'Request B does not charge, but reads and repeats the stored answer: the request arrived twice, and the money moved once.',
    },
  ],
};
