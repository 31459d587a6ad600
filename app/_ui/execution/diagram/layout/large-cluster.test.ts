import { expect, test } from 'vitest';
import { missedAcrossSplit, missedInShard, missedOnGrid } from '#content/families/folder/words/testing/large-traces.ts';
import type { SpaceTimeOptions } from '../shapes/picture-marks.ts';
import { silentCauses, troubleReading } from '../testing/legibility.ts';
import { stopAt } from './cursor.ts';
import { layoutSpaceTime } from './layout.ts';

const phone = { size: 'mini', width: 358 } as const;
const laptop = { size: 'full', width: 800 } as const;
const laidOut = ({ trace, ...cited }: typeof missedOnGrid, options: SpaceTimeOptions = laptop) =>
  layoutSpaceTime(trace, { ...options, ...cited });

test.each([
  ['a grid of 25', missedOnGrid],
  ['a split of 25', missedAcrossSplit],
  ['three shards', missedInShard(3)],
])('%s stays legible on a phone and a laptop', (_, shown) => {
  for (const options of [phone, laptop]) {
    const layout = laidOut(shown, options);
    expect(layout.lanes.length).toBeLessThanOrEqual(6);
    expect([...troubleReading(layout), ...silentCauses(layout)]).toEqual([]);
  }
});

test('one arrow stands for a broadcast to a fold, and a partition lies between its sides', () => {
  const { heads, messages, cuts } = laidOut(missedAcrossSplit);
  const ordered = heads.toSorted((one, other) => one.x - other.x);
  expect(ordered.map(({ text }) => text)).toEqual(['Node 2', '11 nodes', 'Node 20', '12 nodes']);
  expect(messages.filter(({ fate }) => fate === 'lost').map(({ foldedEnd }) => foldedEnd)).toEqual([
    'to 12 nodes',
    undefined,
  ]);
  expect(messages).toHaveLength(6);
  expect(cuts).toMatchObject([{ text: 'nodes 0–11 cut off', edge: (ordered[1]!.x + ordered[2]!.x) / 2 }]);
});

test('a step to a hidden event rings its fold', () => {
  const layout = laidOut(missedOnGrid);
  const fold = layout.lanes.find(({ strokes }) => strokes[0]!.look === 'fold')!;
  expect(stopAt(layout, Number(Object.keys(layout.hiddenAt)[100]))?.at?.x).toBe(fold.x);
});

test('groups stay together across a partition, with their clocks below the names', () => {
  const { groups, heads } = laidOut(missedInShard(2));
  const members = groups.map(({ x1, x2, text }) => [
    text,
    ...heads.filter(({ x }) => x > x1 && x < x2).map(({ node }) => node),
  ]);
  expect(members).toEqual([
    ['controller', 0],
    ['shardA', 1, 2, 3],
    ['shardB', 4, 5, 6],
  ]);
  expect(heads.slice(0, 2).map(({ clock }) => clock)).toEqual([[], ['8 % fast', '4 min ahead']]);
});
