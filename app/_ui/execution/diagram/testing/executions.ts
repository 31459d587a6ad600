/** Small hand-written executions, in the judge's format, that use every sign of the diagram. */
import { messageWith } from '#content/words/testing/traces.ts';
import type { Trace, TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';

export interface Told {
  trace: Trace;
  violatedAt: number;
  causes: readonly number[];
}

type Role = 'Follower' | 'Candidate' | 'Leader';
type Rest = Partial<TraceEvent>;

type Kind = TraceEvent['kind'];
type State = TraceEvent['state'];

function node(at: number, of: number, kind: Kind, role: Role, votedFor: number | null, rest: Rest = {}): TraceEvent {
  return { at, node: of, kind, state: { currentTerm: at < 100 ? 0 : 1, votedFor, state: role }, ...rest };
}

function asks(id: number, from: number, to: number, ...arrives: number[]): TraceMessage {
  return { id, from, to, type: 'RequestVote', body: { term: 1, candidateId: from }, arrives };
}

function answers(id: number, from: number, to: number, voteGranted: boolean, ...arrives: number[]): TraceMessage {
  return { id, from, to, type: 'RequestVoteReply', body: { term: 1, voteGranted }, arrives };
}

function beats(id: number, from: number, to: number, ...arrives: number[]): TraceMessage {
  return { id, from, to, type: 'AppendEntries', body: { term: 1, leaderId: from, entries: [] }, arrives };
}

const toOne = asks(1, 0, 1, 106, 140);
const toTwo = asks(2, 0, 2, 109);
const late = asks(4, 2, 1, 152);
const vote = answers(5, 1, 0, true, 111);
const refusal = answers(6, 2, 0, false, 130);
const forgotten = answers(7, 1, 2, true, 158);

/**
 * Node 1 votes for node 0, forgets it in a crash and votes for node 2, which was cut off meanwhile: both lead term 1.
 */
export const twoLeaders: Told = {
  trace: {
    nodes: 3,
    events: [
      node(0, 0, 'start', 'Follower', null),
      node(0, 1, 'start', 'Follower', null),
      node(0, 2, 'start', 'Follower', null),
      node(100, 0, 'timer', 'Candidate', 0, { sent: [toOne, toTwo] }),
      node(104, 2, 'timer', 'Candidate', 2, { sent: [asks(3, 2, 0), late] }),
      node(106, 1, 'receive', 'Follower', 0, { message: toOne, sent: [vote] }),
      node(108, 1, 'crash', 'Follower', null),
      node(109, 2, 'receive', 'Candidate', 2, { message: toTwo, sent: [refusal] }),
      node(111, 0, 'receive', 'Leader', 0, { message: vote, sent: [beats(8, 0, 1, 116), beats(9, 0, 2)] }),
      node(118, 1, 'restart', 'Follower', null),
      node(120, 0, 'pause', 'Leader', 0),
      node(135, 0, 'resume', 'Leader', 0),
      node(135, 0, 'receive', 'Leader', 0, { message: refusal }),
      node(140, 1, 'receive', 'Follower', null, { message: toOne }),
      node(152, 1, 'receive', 'Follower', 2, { message: late, sent: [forgotten] }),
      node(158, 2, 'receive', 'Leader', 2, { message: forgotten, sent: [beats(10, 2, 0, 162), beats(11, 2, 1, 163)] }),
    ],
    cuts: [
      { from: 0, to: 2, since: 110, until: 150 },
      { from: 2, to: 0, since: 103, until: 150 },
    ],
  },
  violatedAt: 15,
  causes: [5, 6, 8, 14, 15],
};

const a = 0;
const b = 1;
const store = 2;
const processor = 3;
const claim = (id: number, from: number) =>
  messageWith(id, from, store, 'insert', { key: 'order-81', record: { status: 'in_progress', response: null } });
const charge = (id: number, from: number) =>
  messageWith(id, from, processor, 'create', { amount: 1999, currency: 'EUR' });
const request = { key: 'order-81', amount: '1999 EUR' };
function lane(at: number, of: number, message: TraceMessage, state: State, ...sent: TraceMessage[]): TraceEvent {
  return { at, node: of, kind: 'receive', message, state, sent };
}

const claims = [claim(0, a), claim(1, b)] as const;
const taken = messageWith(2, store, a, 'insert → true');
const refused = messageWith(3, store, b, 'insert → false');
const charges = [charge(4, a), charge(5, b)] as const;

/** Request B is refused the claim and charges all the same. */
export const chargedTwice: Told = {
  trace: {
    nodes: 4,
    lanes: ['Request A', 'Request B', 'Store', 'Processor'],
    events: [
      { at: 0, node: a, kind: 'start', state: request, sent: [claims[0]] },
      { at: 2, node: b, kind: 'start', state: request, sent: [claims[1]] },
      lane(8, store, claims[0], { 'order-81': 'in_progress' }, taken),
      lane(8, a, taken, request, charges[0]),
      lane(10, store, claims[1], { 'order-81': 'in_progress' }, refused),
      lane(10, b, refused, request, charges[1]),
      lane(128, processor, charges[0], { 'money moved': 1 }, messageWith(6, processor, a, 'create → ch_1')),
      lane(130, processor, charges[1], { 'money moved': 2 }, messageWith(7, processor, b, 'create → ch_2')),
    ],
  },
  violatedAt: 7,
  causes: [2, 4, 6, 7],
};
