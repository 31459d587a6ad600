/** Request B is refused the claim, charges all the same, and the customer pays twice. */
import { messageWith } from '#content/words/testing/traces.ts';
import { dayMs } from '#contract/time-units.ts';
import type { Trace, TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';

const a = 0;
const b = 1;
const store = 2;
const processor = 3;
const order = { key: 'order-81', amount: '1999 EUR' };
const claim = { key: 'order-81', record: { status: 'in_progress', response: null }, options: { ttlMs: dayMs } };
const done = { key: 'order-81', record: { status: 'completed', response: { status: 201, body: { id: 'ch_1' } } } };
const charge = { amount: 1999, currency: 'EUR', cardToken: 'tok_4242' };

type Call = [asked: TraceMessage, answered: TraceMessage];
type State = TraceEvent['state'];

/** One call and its answer: sent in one event, carried out in the next, and received in the third. */
function call(id: number, from: number, to: number, type: string, body: object, answer: string): Call {
  return [messageWith(id, from, to, type, { ...body }), messageWith(id + 1, to, from, answer)];
}

const getA = call(0, a, store, 'get', { key: 'order-81' }, 'get → null');
const getB = call(2, b, store, 'get', { key: 'order-81' }, 'get → null');
const insertA = call(4, a, store, 'insert', claim, 'insert → true');
const insertB = call(6, b, store, 'insert', claim, 'insert → false');
const createB = call(8, b, processor, 'create', charge, 'create → ch_1');
const createA = call(10, a, processor, 'create', charge, 'create → ch_2');
const updateB = call(12, b, store, 'update', done, 'update → true');

function starts(at: number, node: number, sent: TraceMessage): TraceEvent {
  return { at, node, kind: 'start', state: { request: node === a ? 'A' : 'B', ...order }, sent: [sent] };
}

function receives(at: number, message: TraceMessage, state: State, next: TraceMessage): TraceEvent {
  return { at, node: message.to, kind: 'receive', message, state, sent: [next] };
}

const carries = (at: number, [asked, answered]: Call, state: State) => receives(at, asked, state, answered);
const hears = (at: number, [, answered]: Call, next: TraceMessage) => receives(at, answered, order, next);

export const paidTwice: Trace = {
  nodes: 4,
  lanes: ['Request A', 'Request B', 'Store', 'Processor'],
  events: [
    starts(0, a, getA[0]),
    starts(2, b, getB[0]),
    carries(3, getA, {}),
    carries(5, getB, {}),
    hears(6, getA, insertA[0]),
    hears(8, getB, insertB[0]),
    carries(9, insertA, { 'order-81': 'in_progress' }),
    carries(11, insertB, { 'order-81': 'in_progress' }),
    hears(12, insertA, createA[0]),
    hears(14, insertB, createB[0]),
    carries(17, createB, { 'money moved': 1 }),
    hears(20, createB, updateB[0]),
    carries(23, updateB, { 'order-81': 'completed, 201' }),
    carries(26, createA, { 'money moved': 2 }),
  ],
};

export const paidTwiceCited = { violatedAt: 13, causes: [6, 7, 10, 13], rule: 'money-moves-once-per-key' };
