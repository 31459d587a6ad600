import { expect, test } from 'vitest';
import { missedAcrossSplit, missedInShard, missedOnGrid } from '#content/families/folder/words/testing/large-traces.ts';
import { foldedColumns, foldedInWords, hiddenEvents } from './columns.ts';
import { inRanges } from './id-ranges.ts';
import { keyLanes, withMentions } from './key-lanes.ts';

const key = (cited: Parameters<typeof keyLanes>[0]) => [...keyLanes(cited)!].toSorted((one, other) => one - other);

test('a small cluster, and any kata that is not a folder, keeps all its lanes', () => {
  expect(keyLanes(missedInShard(2))).toBeUndefined();
  expect(keyLanes({ trace: { nodes: 12, events: [] } })).toBeUndefined();
});

test('of 25 nodes, the cited ones stay, with the neighbours whose messages were lost', () => {
  expect(key(missedOnGrid)).toEqual(expect.arrayContaining([3, 17]));
  const others = key(missedOnGrid).filter((lane) => lane !== 3 && lane !== 17);
  expect(others).toHaveLength(2);
  for (const lane of others) expect([12, 16, 18, 22]).toContain(lane);
});

test('the node at fault and a crashed node stay, although no sentence cites them', () => {
  const { trace } = missedAcrossSplit;
  const events = [...trace.events, { at: 4000, node: 9, kind: 'crash' as const, state: {} }];
  expect(key({ ...missedAcrossSplit, trace: { ...trace, events }, atFault: 14 })).toEqual([2, 9, 14, 20]);
});

test('a node that the sentence names stays, although it has no cited event', () => {
  const trace = { ...missedOnGrid.trace, ids: [...Array(25).keys()].map((lane) => lane + 100) };
  const named = withMentions({ ...missedOnGrid, trace }, 'Node 103 sent it to node 7, but node 121 never got it.');
  expect(key(named)).toEqual(expect.arrayContaining([3, 17, 21]));
});

test('a sentence that cites every node still leaves a diagram that fits', () => {
  expect(key({ trace: missedAcrossSplit.trace, causes: [...Array(25).keys()] })).toHaveLength(7);
});

test('a trace without citations, requests or events shows its first nodes', () => {
  expect(key({ trace: { nodes: 32, clients: true, events: [] }, violatedAt: 5, atFault: 99 })).toEqual([0, 1, 2, 3]);
});

test('each group has its own fold, and a node is never folded alone', () => {
  const shards = missedInShard(3);
  const columns = foldedColumns(shards.trace, keyLanes(shards)!);
  expect(columns.map(({ lanes }) => lanes)).toEqual([[0], [1], [2], [3], [4, 5, 6], [7, 8, 9]]);
});

test('each side of a partition has its own fold', () => {
  const columns = foldedColumns(missedAcrossSplit.trace, new Set([2, 20]));
  expect(columns.map(({ lanes }) => inRanges(lanes).join(' '))).toEqual(['2', '0 1 3–11', '20', '12–19 21–24']);
  expect(foldedInWords(missedAcrossSplit.trace, new Set([2, 20]))).toBe('Nodes 0, 1, 3–19 and 21–24 are folded.');
});

test('folding hides no cited event, and none that sends to an unfolded node', () => {
  const { trace, causes } = missedOnGrid;
  const hidden = hiddenEvents(trace, new Set([17]), new Set(causes));
  expect(hidden.size).toBeGreaterThan(trace.events.length * 0.8);
  for (const index of hidden) {
    const { node, sent = [] } = trace.events[index]!;
    expect(causes.includes(index) || node === 17 || sent.some(({ to }) => to === 17)).toBe(false);
  }
});
