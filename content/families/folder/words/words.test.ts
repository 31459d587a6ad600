import { expect, test } from 'vitest';
import { wordsOf } from '#content/find-words.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { layoutSpaceTime } from '#ui/execution/diagram/layout/layout.ts';
import { describeTrace, spokenEvent } from '#ui/execution/story/describe.ts';
import { linesOf } from '#ui/execution/story/fold.ts';
import { causality, causalPast } from '#ui/execution/story/happened-before.ts';
import { sceneOf } from '#ui/execution/story/scene.ts';
import { stateReaderOf } from '#ui/execution/story/state.ts';
import { tellingOf } from '#ui/execution/story/telling.ts';
import { narrationOf } from '#ui/execution/viewer/stepping/narration.ts';
import { delaysOf } from './delays.ts';
import { missedDeadline, staleRead } from './testing/traces.ts';
import { literal } from './values.ts';

const spoken = (trace: Trace): string[] => trace.events.map((_, index) => spokenEvent(trace, index));

test('a stale read is told by its requests, its replies and the values that its messages carry', () => {
  expect(spoken(staleRead)).toMatchInlineSnapshot(`
    [
      "Node 0 starts, 0 ms",
      "Node 0 gets the request write("v1"), 10 ms. Saves {stamp: 1, value: "v1"}; sends store {"v1", stamp: 1} to nodes 1 and 2; its message to node 1 is slow; its message to node 2 is lost",
      "Node 0 gets the request read(), 14 ms. Replies read() → "v1"",
      "Node 2 gets the request read(), 20 ms. Sends query #3 to node 1",
      "Node 1 receives query #3 from node 2, 24 ms. Sends found #3 {null, stamp: 0} to node 2",
      "Node 2 receives found #3 {null, stamp: 0} from node 1, 28 ms. Replies read() → null",
    ]
  `);
  expect(describeTrace(staleRead, 5)).toMatchInlineSnapshot(
    `"3 nodes, 6 events, time runs downward from 0 ms to 28 ms. The rule breaks at 28 ms: Node 2 receives found #3 {null, stamp: 0} from node 1."`,
  );
});

test('messages without a type, a crash within an event and a deadline have words', () => {
  expect([...spoken(missedDeadline).slice(0, 4), spoken(missedDeadline).at(-1)]).toMatchInlineSnapshot(`
    [
      "Node 0 gets the request write("v1"), 10 ms. Sends [1, "v1"] to itself",
      "Node 0 receives [1, "v1"] from itself, 15 ms. Calls deliver("v1"); sends 7 to node 1; a crash stops it before its next call",
      "Node 0 crashes for good in mid-event, 15 ms. Cancels write("v1")",
      "Node 1 receives 7 from node 0, 20 ms",
      "Node 1: time is up, 3030 ms. Has not answered read()",
    ]
  `);
});

test('the words need no slug, and follow the learner’s language except in the learner’s own messages', () => {
  const trace = { ...staleRead, kata: 'not-in-the-catalogue', spelling: { read: 'Read', null: 'nil', query: 'Query' } };
  const telling = tellingOf(trace);
  expect(telling.event(5).label).toEqual(['Read() → nil']);
  expect(telling.event(4).action).toBe('Receives query #3 from node 2');
  expect(stateReaderOf(trace)(3).flights.at(-1)).toMatchObject({ what: 'query', contents: '{id:\u00a03}' });
});

test('the state holds what the judge knows, and no empty table', () => {
  const rowsAfter = (index: number) =>
    stateReaderOf(staleRead)(index).parts.flatMap(({ rows }) =>
      rows.map(({ name, cells }) => [name, ...cells.map(({ text }) => text)].join(' | ').replaceAll('\u00a0', ' ')),
    );
  expect(rowsAfter(4)).toMatchInlineSnapshot(`
    [
      "write("v1") | 0 | 10– | open",
      "read() | 0 | 14–14 | "v1"",
      "read() | 2 | 20– | open",
      "Node 0 | {stamp: 1, value: "v1"}",
      "Node 1 | empty",
      "Node 2 | empty",
      "id | 3",
    ]
  `);
  expect(stateReaderOf(missedDeadline)(3).notes).toEqual(['Node 0 is down for good.']);
});

test('the diagram, the list and the requests show which of two reads in one millisecond came first', () => {
  const readAt = (node: number, id: number) => {
    const request = { id, name: 'read', arguments: [] };
    return {
      at: 427,
      node,
      kind: 'local' as const,
      state: {},
      ledger: { request, replies: [{ ...request, value: id }] },
    };
  };
  const trace = { ...staleRead, events: [staleRead.events[0]!, readAt(2, 1), readAt(1, 2)] };
  const cited = { causes: [1, 2], violatedAt: 2 };
  const { ys, ticks, rule } = layoutSpaceTime(trace, { size: 'mini', width: 376, ...cited });
  expect(ys[2]! - ys[1]!).toBeGreaterThan(20);
  expect([ticks.at(-1)!.text, rule!.text]).toEqual(['427a', '427b']);
  expect([0, 1, 2].map(narrationOf({ trace, ...cited }).figure)).toEqual(['0', '427a', '427b']);
  const { parts, notes } = stateReaderOf(trace)(2);
  expect(parts[0]!.rows.map(({ cells }) => cells[1]!.text)).toEqual(['427a–427a', '427b–427b']);
  expect(notes).toEqual([expect.stringContaining('a comes before b')]);
});

test('a message that the network still holds is slow, and stays in flight', () => {
  expect(stateReaderOf(staleRead)(5).flights).toMatchObject([{ what: 'store', to: '1', since: 'since 10 ms' }]);
});

test('the table shows each message whole, with what the network did to it', () => {
  const { rows } = wordsOf(staleRead).table(sceneOf(staleRead));
  expect(rows[1]!.cells[2]).toMatchInlineSnapshot(`
    {
      "below": "saves {stamp: 1, value: "v1"}; sends store {stamp: 1, value: "v1"} to 1 (slow) and 2 (lost)",
      "text": "request write("v1")",
    }
  `);
});

test('retries fold into one line, and everything before a deadline counts as its cause', () => {
  const last = missedDeadline.events.length - 1;
  expect(linesOf(missedDeadline, new Set()).at(-2)).toMatchObject({ what: '29 similar events' });
  expect(causalPast(causality(missedDeadline), last).size).toBe(last + 1);
});

test('a value of any size or depth takes one short line', () => {
  const deep: unknown = JSON.parse(`${'['.repeat(2000)}${']'.repeat(2000)}`);
  expect(literal(deep, 8)).toBe('[[[[[[[…');
  expect(literal({ 'a b': '\u202e', c: [1, null] }, 40)).toBe('{"a b": "⟨U+202E⟩", c: [1, null]}');
});

test('in a scene, a message is slow only if it takes longer than the scene’s others', () => {
  const sent = [100, 400].map((at, id) => ({ id, from: 0, to: id + 1, type: 'ping', body: {}, arrives: [at] }));
  const trace: Trace = { nodes: 3, clients: true, events: [{ at: 0, node: 0, kind: 'timer', state: {}, sent }] };
  expect([...delaysOf(trace).slow.keys()]).toEqual([0, 1]);
  expect([...delaysOf({ ...trace, scene: 'Far apart' }).slow.keys()]).toEqual([1]);
});
