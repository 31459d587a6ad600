import { describe, expect, test } from 'vitest';
import { messageWith, traceOf } from '#content/words/testing/traces.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import { layoutSpaceTime } from '#ui/execution/diagram/layout/layout.ts';
import { describeTrace, spokenEvent } from '#ui/execution/story/describe.ts';
import { causality, causalPast } from '#ui/execution/story/happened-before.ts';

type Role = 'Follower' | 'Candidate' | 'Leader';
const bodies = {
  asks: { term: 1 },
  grants: { term: 1, voteGranted: true },
  refuses: { term: 1, voteGranted: false },
  beats: { term: 1, entries: [] },
};
const types = { asks: 'RequestVote', grants: 'RequestVoteReply', refuses: 'RequestVoteReply', beats: 'AppendEntries' };
const message = (id: number, from: number, to: number, what: keyof typeof bodies) =>
  messageWith(id, from, to, types[what], bodies[what]);

function event(at: number, node: number, kind: TraceEvent['kind'], role: Role, rest?: Partial<TraceEvent>): TraceEvent {
  return { at, node, kind, state: { currentTerm: role === 'Follower' ? 0 : 1, votedFor: null, state: role }, ...rest };
}

const start = (node: number) => event(0, node, 'start', 'Follower');
const mini = { size: 'mini', width: 376 } as const;

/** Node 1 votes for 0, forgets it in a crash and votes for 2: both lead term 1. */
const ask = [message(1, 0, 1, 'asks'), message(2, 0, 2, 'asks'), message(3, 2, 1, 'asks')] as const;
const answer = [message(4, 1, 0, 'grants'), message(5, 2, 0, 'refuses'), message(6, 1, 2, 'grants')] as const;
const beat = [message(7, 0, 1, 'beats'), message(8, 0, 2, 'beats'), message(9, 2, 0, 'beats')] as const;
const twoLeaders: Trace = {
  nodes: 3,
  events: [
    ...[0, 1, 2].map(start),
    event(162, 0, 'timer', 'Candidate', { sent: [ask[0], ask[1]] }),
    event(167, 2, 'timer', 'Candidate', { sent: [ask[2]] }),
    event(168, 1, 'receive', 'Follower', { message: ask[0], sent: [answer[0]] }),
    event(171, 2, 'receive', 'Candidate', { message: ask[1], sent: [answer[1]] }),
    event(172, 1, 'crash', 'Follower'),
    event(173, 0, 'receive', 'Leader', { message: answer[0], sent: [beat[0], beat[1]] }),
    event(220, 1, 'restart', 'Follower'),
    event(226, 0, 'receive', 'Leader', { message: answer[1] }),
    event(230, 1, 'receive', 'Follower', { message: ask[2], sent: [answer[2]] }),
    event(235, 2, 'receive', 'Leader', { message: answer[2], sent: [beat[2]] }),
  ],
};
const causes = [5, 7, 8, 11, 12];
const violated = { ...mini, violatedAt: 12, causes };

describe('messages sent within events', () => {
  const { messages } = layoutSpaceTime(twoLeaders, violated);
  const asking = (at: number) => event(at, 0, 'timer', 'Candidate', { sent: [ask[0]] });
  const line = (id: number) => messages.find((one) => one.id === id)!;

  test('a message runs from the event that sent it to the one that received it', () => {
    expect(line(1)).toMatchObject({ fate: 'received', send: 3, receive: 5 });
    expect(line(6)).toMatchObject({ fate: 'received', send: 11, receive: 12, tone: 'grant' });
    expect(line(5)).toMatchObject({ tone: 'refuse' });
    for (const { from, to } of messages) expect(to.y).toBeGreaterThan(from.y);
  });

  test('the diagram highlights a message if it was received in the violation’s causal past', () => {
    const lit = messages.filter((one) => one.lit).map(({ id }) => id);
    expect(lit.toSorted((a, b) => a - b)).toEqual([1, 2, 3, 4, 6]);
  });

  test('an undelivered message is drawn as lost if it is overdue, and as in flight if just sent', () => {
    const quick = {
      ...twoLeaders,
      events: twoLeaders.events.map((one) => (one.at > 173 ? { ...one, at: one.at + 400 } : one)),
    };
    const late = {
      ...quick,
      events: quick.events.filter(({ message: received }) => received !== ask[2] && received !== answer[1]),
    };
    const fates = new Map(layoutSpaceTime(late, mini).messages.map(({ id, fate }) => [id, fate]));
    expect([fates.get(7), fates.get(8), fates.get(9)]).toEqual(['lost', 'lost', 'flying']);
  });

  test('a message that arrives after the trace ends is in flight, not lost', () => {
    const trace = traceOf(2, start(0), start(1), asking(1), event(500, 0, 'timer', 'Candidate'));
    const { messages: cut } = layoutSpaceTime(trace, { ...mini, arrivesLater: new Set([1]) });
    expect(cut).toMatchObject([{ id: 1, fate: 'flying' }]);
  });

  test('a message to a paused node waits, and is not lost', () => {
    const pause = event(1, 1, 'pause', 'Follower');
    const trace = traceOf(2, start(0), start(1), pause, asking(2), event(500, 0, 'timer', 'Candidate'));
    const { messages: waiting } = layoutSpaceTime(trace, mini);
    expect(waiting).toMatchObject([{ id: 1, fate: 'flying' }]);
  });

  test('a duplicated message is drawn as two lines from one event', () => {
    const arrival = (at: number) => event(at, 1, 'receive', 'Follower', { message: ask[0] });
    const doubled = traceOf(2, start(0), start(1), asking(1), arrival(5), arrival(9));
    const lines = layoutSpaceTime(doubled, mini).messages;
    expect(lines.map(({ send, receive }) => [send, receive])).toEqual([
      [2, 3],
      [2, 4],
    ]);
    expect(lines[0]!.from).toEqual(lines[1]!.from);
  });
});

test('a violation’s past includes messages that have no send event of their own', () => {
  const past = causalPast(causality(twoLeaders), 12);
  expect([...past].toSorted((a, b) => a - b)).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 9, 11, 12]);
});

test('the other leader of the term is ringed at the moment the rule breaks', () => {
  const { rivals, lanes, rule, events } = layoutSpaceTime(twoLeaders, violated);
  expect(rivals).toEqual([{ x: lanes[0]!.x, y: rule!.y }]);
  expect(events.some((mark) => mark.paired)).toBe(false);
});

test('a leader that stepped down or crashed is not ringed as a rival', () => {
  const gone = (last: TraceEvent): Trace => ({ ...twoLeaders, events: twoLeaders.events.toSpliced(10, 1, last) });
  expect(layoutSpaceTime(gone(event(226, 0, 'crash', 'Leader')), violated).rivals).toEqual([]);
  expect(layoutSpaceTime(gone(event(226, 0, 'timer', 'Follower')), violated).rivals).toEqual([]);
});

test('a lane shows its node’s roles, crash and restart', () => {
  const { lanes } = layoutSpaceTime(twoLeaders, violated);
  expect(lanes.map((lane) => lane.strokes.map(({ look }) => look))).toEqual([
    ['plain', 'dashed', 'thick'],
    ['plain', 'down', 'plain'],
    ['plain', 'dashed', 'thick'],
  ]);
  expect([lanes[1]!.crashes.length, lanes[1]!.restarts.length]).toEqual([1, 1]);
});

describe('nodes that the judge plays', () => {
  const request = message(1, 1, 0, 'asks');
  const vote = message(2, 0, 1, 'grants');
  const votes = event(40, 0, 'receive', 'Follower', { message: request, sent: [vote] });
  const played = traceOf(3, start(0), votes, event(90, 0, 'timer', 'Candidate'));
  const layout = layoutSpaceTime(played, { ...mini, violatedAt: 2, causes: [1, 2] });

  test('a node that the judge plays has a distinct lane without events', () => {
    expect(layout.lanes.map(({ strokes }) => strokes[0]!.look)).toEqual(['plain', 'judge', 'judge']);
    expect(layout.events).toHaveLength(3);
  });

  test('the diagram draws messages to and from a node that the judge plays', () => {
    const [asked, voted] = layout.messages;
    expect(asked).toMatchObject({ fate: 'received', receive: 1, lit: true });
    expect(asked!.send).toBeUndefined();
    expect(asked!.from.x).toBe(layout.lanes[1]!.x);
    expect(asked!.from.y).toBeLessThan(asked!.to.y);
    expect(voted).toMatchObject({ fate: 'received', send: 1, lit: true });
    expect(voted!.to.x).toBe(layout.lanes[1]!.x);
  });
});

test('the diagram labels only the violation’s causal past and lost messages', () => {
  const { labels, messages, events } = layoutSpaceTime(twoLeaders, { ...violated, size: 'full', width: 806 });
  const said = labels.map(({ text }) => text.join(' '));
  expect(said).toEqual(expect.arrayContaining(['still leader of term 1', 'RequestVote, term 1', 'granted']));
  expect(said.some((text) => text.startsWith('votes for node 0'))).toBe(true);
  for (const { about } of labels) {
    if (about.kind === 'event') expect(events.find(({ index }) => index === about.index)).toMatchObject({ lit: true });
    if (about.kind === 'line') expect(messages[about.index]!.lit || messages[about.index]!.fate === 'lost').toBe(true);
  }
});

test('a screen reader gets each event with its outcome and the node’s own id', () => {
  expect(spokenEvent(twoLeaders, 8)).toBe('Node 0 receives a vote from node 1, 173 ms. 2 of 3 votes: leader of term 1');
  const named = { ...twoLeaders, ids: [11, 20, 31] };
  expect(spokenEvent(named, 5)).toBe('Node 20 receives RequestVote from node 11, 168 ms. Votes for node 11');
  expect(layoutSpaceTime(named, mini).heads.map(({ text }) => text)).toEqual(['Node 11', 'Node 20', 'Node 31']);
  expect(describeTrace(twoLeaders, 12)).toContain('3 nodes, 13 events');
});
