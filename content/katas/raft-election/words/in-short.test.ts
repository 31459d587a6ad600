import { expect, test } from 'vitest';
import type { TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';
import { eventInShort, sentInShort } from './in-short.ts';

const same = (node: number) => node;
const message = (to: number, type: string, body: TraceMessage['body'] = {}): TraceMessage => ({
  id: to,
  from: 0,
  to,
  type,
  body,
});
const event = (rest: Partial<TraceEvent>): TraceEvent => ({ at: 1, node: 0, kind: 'timer', state: {}, ...rest });
const asks = (to: number) => message(to, 'RequestVote', { term: 1 });
const votes = (to: number, voteGranted: boolean) => message(to, 'RequestVoteReply', { term: 1, voteGranted });
const beats = (to: number) => message(to, 'AppendEntries', { term: 1, entries: [] });
const answers = (to: number, success: boolean) => message(to, 'AppendEntriesReply', { term: 1, success });

test('an event’s messages become one phrase per kind, with all their receivers', () => {
  const said = (...sent: TraceMessage[]) => sentInShort(event({ sent }), same);
  expect(said(asks(1), asks(2))).toBe('asks 1 and 2');
  expect(said(asks(1), asks(2), asks(3))).toBe('asks 1, 2 and 3');
  expect(said(votes(2, true))).toBe('grants 2');
  expect(said(votes(2, false))).toBe('refuses 2');
  expect(said(asks(1), beats(1))).toBe('asks 1, then heartbeat to 1');
  expect(said(answers(1, true), answers(2, false))).toBe('ack to 1, then rejects 2');
  expect(sentInShort(event({}), same)).toBe('');
});

test('nodes are called by their own ids', () => {
  const ids = [11, 20];
  const name = (node: number) => ids[node]!;
  expect(sentInShort(event({ sent: [asks(1)] }), name)).toBe('asks 20');
  expect(eventInShort(event({ kind: 'receive', message: { ...asks(1), from: 0 } }), name)).toBe('RequestVote from 11');
});

test('an event is named after the message that arrived, or else after its kind', () => {
  const arrived = (received: TraceMessage) => eventInShort(event({ kind: 'receive', message: received }), same);
  expect(arrived(asks(1))).toBe('RequestVote from 0');
  expect(arrived(votes(1, true))).toBe('granted by 0');
  expect(arrived(votes(1, false))).toBe('refused by 0');
  expect(arrived(beats(1))).toBe('heartbeat from 0');
  expect(arrived(answers(1, true))).toBe('ack from 0');
  expect(arrived(answers(1, false))).toBe('rejected by 0');
  expect(eventInShort(event({ kind: 'crash' }), same)).toBe('crash');
});

test('a message of any shape gets a label', () => {
  const arrived = (received: TraceMessage) => eventInShort(event({ kind: 'receive', message: received }), same);
  expect(arrived(message(1, 'Charge'))).toBe('message from 0');
  expect(arrived(message(1, 'RequestVoteReply', ['voteGranted']))).toBe('refused by 0');
});
