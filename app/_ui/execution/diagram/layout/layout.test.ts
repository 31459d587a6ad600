import { describe, expect, test } from 'vitest';
import { localEvent } from '#content/words/testing/traces.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import { layoutSpaceTime } from './layout.ts';

const clock = (vector: number[]) => ({ lamport: Math.max(...vector), vector });
const local = (at: number, node: number, vector: number[]) => localEvent(at, node, clock(vector));

function send(at: number, node: number, to: number, id: number, vector: number[]): TraceEvent {
  return { ...local(at, node, vector), kind: 'send', message: { id, from: node, to } };
}

function receive(at: number, node: number, from: number, id: number, vector: number[]): TraceEvent {
  return { ...local(at, node, vector), kind: 'receive', message: { id, from, to: node } };
}

const threeProcesses: Trace = {
  nodes: 3,
  events: [
    send(1, 0, 1, 1, [1, 0, 0]),
    local(2, 2, [0, 0, 1]),
    receive(3, 1, 0, 1, [1, 1, 0]),
    send(4, 1, 2, 2, [1, 2, 0]),
    receive(5, 2, 1, 2, [1, 2, 2]),
    local(6, 0, [2, 0, 0]),
  ],
};
const mini = { size: 'mini', width: 376 } as const;

describe('a diagram of three processes', () => {
  test('a diagram fits one lane per process into its width, from left to right', () => {
    const { lanes, heads } = layoutSpaceTime(threeProcesses, mini);
    const xs = lanes.map((lane) => lane.x);
    expect(xs).toEqual(xs.toSorted((a, b) => a - b));
    expect(Math.min(...xs)).toBeGreaterThan(0);
    expect(Math.max(...xs)).toBeLessThan(376);
    expect(heads.map((head) => head.text)).toEqual(['Process 0', 'Process 1', 'Process 2']);
  });

  test('a diagram’s first frame labels only the first screen', () => {
    const whole = layoutSpaceTime(threeProcesses, mini);
    const { labels, events } = layoutSpaceTime(threeProcesses, { ...mini, labelledTo: whole.events[2]!.y });
    expect(events).toHaveLength(6);
    expect(labels.length).toBeLessThan(whole.labels.length);
    expect(whole.labels.map(({ text }) => text)).toEqual(expect.arrayContaining(labels.map(({ text }) => text)));
    expect(labels.length).toBeGreaterThanOrEqual(3);
  });

  test('every message slopes down from its send to its receive', () => {
    const { messages, events } = layoutSpaceTime(threeProcesses, mini);
    expect(messages.map(({ send, receive, fate }) => [send, receive, fate])).toEqual([
      [0, 2, 'received'],
      [3, 4, 'received'],
    ]);
    for (const { from, to, receive } of messages) {
      expect(to.y).toBeGreaterThan(from.y);
      expect(events.find((mark) => mark.index === receive)).toMatchObject(to);
    }
  });

  test('every event shows its vector clock, even in a pane of 340 px', () => {
    const { labels } = layoutSpaceTime(threeProcesses, { size: 'mini', width: 340 });
    const clocks = labels
      .filter(({ about }) => about.kind === 'event')
      .toSorted((a, b) => a.about.index - b.about.index);
    const texts = clocks.map(({ text }) => text.join(' '));
    expect(texts).toEqual(['[1,0,0]', '[0,0,1]', '[1,1,0]', '[1,2,0]', '[1,2,2]', '[2,0,0]']);
  });
});

describe('a violation', () => {
  const layout = layoutSpaceTime(threeProcesses, { ...mini, violatedAt: 4, causes: [0, 4] });

  test('a diagram highlights what happened before the violation, and fades the rest', () => {
    expect(layout.events.filter((mark) => mark.lit).map((mark) => mark.index)).toEqual([0, 1, 2, 3, 4]);
    expect(layout.messages.every((line) => line.lit)).toBe(true);
  });

  test('a line crosses all lanes at the time of the violation', () => {
    const at = layout.events.find((mark) => mark.index === 4)!;
    expect(layout.rule).toMatchObject({ y: at.y });
    expect(layout.rule!.x1).toBeLessThan(layout.lanes[0]!.x);
    expect(layout.rule!.x2).toBeGreaterThan(layout.lanes[2]!.x);
    expect(at).toMatchObject({ broken: true, badge: 2 });
  });

  test('a diagram numbers the cited events, and rings the one that the violation conflicts with', () => {
    expect(layout.events[0]).toMatchObject({ badge: 1, paired: true, broken: false });
    expect(layout.events[1]).toMatchObject({ badge: undefined, paired: false });
  });

  test('the highlight covers only the lanes and messages in the causal cone', () => {
    const narrow = layoutSpaceTime(threeProcesses, { ...mini, violatedAt: 2, causes: [2] });
    expect(narrow.cone).toHaveLength(3); // lanes 0 and 1, and the message between them
    expect(narrow.messages.map((line) => line.lit)).toEqual([true, false]);
  });
});

describe('the time scale', () => {
  const moments = (...ats: number[]): Trace => ({ nodes: 2, events: ats.map((at, i) => local(at, i % 2, [1, 1])) });

  test('a diagram skips a long quiet stretch, and marks the gap', () => {
    const { breaks, events } = layoutSpaceTime(moments(0, 1, 2, 500, 501), mini);
    expect(breaks).toHaveLength(1);
    expect(breaks[0]!.y).toBeGreaterThan(events[2]!.y);
    expect(breaks[0]!.y).toBeLessThan(events[3]!.y);
    expect(events[3]!.y - events[2]!.y).toBeLessThan(3 * (events[2]!.y - events[1]!.y));
  });

  test('two events on one lane never touch, even if they are simultaneous', () => {
    const same: Trace = { nodes: 1, events: [local(3, 0, [1]), local(3, 0, [2]), local(3, 0, [3])] };
    const [a, b, c] = layoutSpaceTime(same, mini).events;
    expect(b!.y - a!.y).toBeGreaterThan(10);
    expect(c!.y - b!.y).toBeGreaterThan(10);
  });

  test('a thumbnail fits its given height', () => {
    const { events, height } = layoutSpaceTime(threeProcesses, { size: 'thumb', width: 168, height: 108 });
    expect(height).toBe(108);
    expect(Math.max(...events.map((mark) => mark.y))).toBeLessThanOrEqual(100);
  });
});

test('a lost message ends between the lanes, and one in flight ends short of its receiver', () => {
  const { messages } = layoutSpaceTime(
    {
      nodes: 2,
      events: [
        send(0, 0, 1, 1, [1, 0]),
        { at: 4, node: 1, kind: 'drop', message: { id: 1, from: 0, to: 1 }, state: {} },
        send(5, 0, 1, 2, [2, 0]),
      ],
    },
    mini,
  );
  const [lost, flying] = messages;
  expect(lost).toMatchObject({ fate: 'lost', send: 0 });
  expect(flying).toMatchObject({ fate: 'flying', send: 2 });
  for (const line of messages) expect(line.to.x).toBeGreaterThan(line.from.x);
});

test('no message runs through an event of a process that did not receive it', () => {
  const trace: Trace = {
    nodes: 3,
    events: [send(0, 0, 2, 1, [1, 0, 0]), local(5, 1, [0, 1, 0]), receive(10, 2, 0, 1, [1, 0, 1])],
  };
  const { events, messages } = layoutSpaceTime(trace, { size: 'full', width: 806 });
  const { from, to } = messages[0]!;
  const between = events.find(({ index }) => index === 1)!;
  const crossing = from.y + ((to.y - from.y) * (between.x - from.x)) / (to.x - from.x);
  expect(Math.abs(crossing - between.y)).toBeGreaterThan(6);
});

test('a learner’s malformed trace still gets a diagram', () => {
  const hostile: Trace = {
    nodes: 2,
    events: [
      receive(9, 1, 7, 1, [0]),
      send(3, 0, 99, 2, []),
      send(2, 5, -1, 3, [1]),
      { at: 0, node: 1, kind: 'receive', message: { id: 2, from: 0, to: 1 }, state: { vector: 'no', lamport: null } },
      { at: 0, node: 1, kind: 'receive', state: { vector: [{}, 'x', null] } },
    ],
  };
  const { events, height } = layoutSpaceTime(hostile, { ...mini, violatedAt: 77, causes: [-1, 400] });
  expect(Number.isFinite(height)).toBe(true);
  expect(events.every((mark) => Number.isFinite(mark.x) && Number.isFinite(mark.y))).toBe(true);
  expect(layoutSpaceTime({ nodes: 1, events: [] }, mini).events).toEqual([]);
});
