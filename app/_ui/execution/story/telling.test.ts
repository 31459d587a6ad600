import { describe, expect, test } from 'vitest';
import { paidTwice, paidTwiceCited } from '#content/katas/idempotent-payments/words/testing/paid-twice.ts';
import { twoLeaders, twoLeadersCited } from '#content/katas/raft-election/words/testing/two-leaders.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import { tellingOf } from './telling.ts';

const story = (trace: Trace, cited = {}): string[] => {
  const telling = tellingOf(trace, cited);
  return trace.events.map((_, index) => {
    const { action, outcome } = telling.event(index);
    return outcome === '' ? action : `${action}: ${outcome}`;
  });
};
const labels = (trace: Trace, cited = {}): string[] =>
  trace.events.map((_, index) => tellingOf(trace, cited).event(index).label.join(' / '));

describe('two leaders in one term', () => {
  test('an election’s story says who asked whom, and with what result', () => {
    expect(story(twoLeaders, twoLeadersCited).slice(3)).toEqual([
      'Election timer fires: candidate of term 1, votes for itself',
      'Election timer fires: candidate of term 1, votes for itself',
      'Receives RequestVote from node 0: adopts term 1, votes for node 0',
      'Receives RequestVote from node 0: refuses: has voted for itself',
      'Crashes: memory lost; its vote was not on disk',
      'Receives a vote from node 1: 2 of 3 votes: leader of term 1',
      'Receives RequestVote from node 2: refuses: has voted for itself',
      'Restarts from disk: term 1, no vote',
      'Receives a refusal from node 2',
      'Receives RequestVote from node 2: votes for node 2, though it had voted for 0',
      'Receives a vote from node 1: second leader of term 1 with 2 of 3 votes',
    ]);
  });

  test('the diagram’s labels alone explain how two nodes became leader', () => {
    expect(labels(twoLeaders, twoLeadersCited).filter((label) => label !== '')).toEqual([
      'timer fires / candidate of term 1',
      'timer fires / candidate of term 1',
      'votes for node 0 / in term 1',
      'refuses node 0 / has voted for itself',
      'crashes, vote unsaved',
      '2 of 3 votes / leader of term 1',
      'refuses node 2 / has voted for itself',
      'restarts from disk: / term 1, no vote',
      'votes for node 2 / had voted for 0',
      'second leader of term 1 / with 2 of 3 votes',
    ]);
  });

  test('an election’s story names nodes by their own ids', () => {
    expect(story({ ...twoLeaders, ids: [11, 20, 31] })[5]).toContain('RequestVote from node 11');
  });

  test('a message’s label gives its term only if the receiver’s differs', () => {
    const telling = tellingOf(twoLeaders);
    const granted = twoLeaders.events[8]!.message!;
    expect(telling.message(twoLeaders.events[5]!.message!)).toEqual({
      label: 'RequestVote, term 1',
      brief: 'asks',
    });
    expect(telling.message(granted)).toEqual({ label: 'granted', brief: 'granted' });
    const late = {
      ...twoLeaders,
      events: twoLeaders.events.map((one, at) =>
        at === 3 ? { ...one, state: { ...one.state, currentTerm: 2 } } : one,
      ),
    };
    expect(tellingOf(late).message(granted)?.label).toBe('granted, term 1');
  });
});

describe('a customer who pays twice', () => {
  test('a payment’s story goes call by call', () => {
    expect(story(paidTwice, paidTwiceCited).slice(6)).toEqual([
      'Receives A’s insert claim: answers true',
      'Receives B’s insert claim: answers false',
      'Receives insert → true: calls create 19.99 EUR with no downstream key',
      'Receives insert → false: calls create 19.99 EUR without a claim',
      'Receives B’s create 19.99 EUR: 19.99 EUR charged, answers ch_1',
      'Receives create → ch_1: calls update: completed',
      'Receives B’s update: completed: answers true',
      'Receives A’s create 19.99 EUR: 19.99 EUR again: 39.98 EUR total',
    ]);
  });

  test('the diagram’s labels alone explain a double charge', () => {
    expect(labels(paidTwice, paidTwiceCited).filter((label) => label !== '')).toEqual([
      'key order-81, 19.99 EUR',
      'same request again',
      'A’s claim',
      'refuses B',
      'no downstream key',
      'charges without a claim',
      '19.99 EUR charged',
      'record completed / 201, ch_1',
      '19.99 EUR again: / 39.98 EUR total',
    ]);
  });
});

test('a wrong clock appears beside the expected one', () => {
  const event = (vector: number[], ledger?: TraceEvent['ledger']): Trace => ({
    nodes: 2,
    events: [{ at: 0, node: 0, kind: 'local', state: { lamport: 1, vector }, ledger }],
  });
  expect(labels(event([2, 0], { lamport: 1, vector: [2, 1] }))).toEqual(['[2,0] / should be [2,1]']);
  expect(labels(event([2, 0]))).toEqual(['[2,0]']);
  expect(labels(event([1, 0], { lamport: 3, vector: [1, 0] }))).toEqual(['Lamport 1 / should be 3']);
});

test('a static rule’s story does not claim that a process did anything', () => {
  const trace: Trace = { nodes: 1, events: [{ at: 0, node: 0, kind: 'local', state: { lines: 41 } }] };
  expect(story(trace, { violatedAt: 0, rule: 'handler-under-30-lines' })).toEqual([
    'The source is checked: 41 lines of code, must be under 30',
  ]);
});

describe('the cause in a diagram', () => {
  const changed = (trace: Trace, changes: Record<number, Partial<TraceEvent>>): Trace => ({
    ...trace,
    events: trace.events.map((event, index) => ({ ...event, ...changes[index] })),
  });

  test('the diagram shows that a node saved its term but did not load it', () => {
    const trace = changed(twoLeaders, { 10: { state: { currentTerm: 0, votedFor: null, state: 'Follower' } } });
    expect(labels(trace)[10]).toBe('restarts in term 0, / its disk has term 1');
  });

  test('the diagram shows that a second leader had already spent its own vote', () => {
    const trace = changed(twoLeaders, { 13: { ledger: { votes: { given: [0, 2], held: [2, 1] } } } });
    expect(labels(trace, twoLeadersCited)[13]).toBe('second leader of term 1 / after voting twice');
  });

  test('the diagram shows that a refusal moved the timer and delayed an election', () => {
    const cited = { rule: 'election-not-late', causes: [4, 6, 13], violatedAt: 13 };
    const refusal = (due: number) =>
      labels(changed(twoLeaders, { 4: { timers: [400] }, 6: { timers: [due] } }), cited)[6];
    expect(refusal(460)).toBe('resets timer to 460 ms / refuses node 0');
    expect(refusal(400)).toBe('refuses node 0 / has voted for itself');
  });

  test('the diagram shows that a vote arrived twice', () => {
    const first = twoLeaders.events[8]!.message!;
    const second = { ...first, id: 99 };
    const telling = tellingOf(changed(twoLeaders, { 11: { message: second } }));
    expect([first, second].map((message) => telling.message(message)?.label)).toEqual(['granted', 'granted again']);
  });

  test('the diagram shows that a second charge used another downstream key', () => {
    const under = (index: number, idempotencyKey: string) => ({
      message: { ...paidTwice.events[index]!.message!, body: { idempotencyKey } },
    });
    expect(labels(changed(paidTwice, { 10: under(10, 'a'), 13: under(13, 'b') }))[8]).toBe('new downstream key');
    expect(labels(changed(paidTwice, { 10: under(10, 'a'), 13: under(13, 'a') }))[8]).toBe('');
  });

  test('the diagram explains a wrong merge by what the message carried', () => {
    const message = { id: 0, from: 0, to: 1, body: { lamport: 3, vector: [3, 0] } };
    const trace: Trace = {
      nodes: 2,
      events: [{ at: 0, node: 1, kind: 'receive', message, state: { lamport: 1, vector: [0, 1] } }],
    };
    expect(tellingOf(trace, { causes: [0] }).message(message)?.label).toBe('carries [3,0]');
    expect(tellingOf(trace).message(message)).toBeNull();
  });
});
