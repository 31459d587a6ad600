import { expect, test } from 'vitest';
import { positionIn } from '#content/levels/testing/games.ts';
import { overlap, grown } from '../diagram/shapes/geometry.ts';
import { labelOf } from './labels.ts';
import { bendOf, columnsOf, coneOf, layOut } from './layout.ts';
import { levelNamed, levels } from './testing/levels.ts';

const desk = { width: 660, height: 560 };
const phone = { width: 390, height: 240 };
const raft = async (...moves: string[]) => positionIn(await levelNamed('Raft 6').play(moves));

test.each(levels)(
  'the winning diagram of $name has no clipped labels and no overlapping message letters',
  async ({ play, shortest }) => {
    const position = positionIn(await play(shortest));
    for (const box of [desk, phone]) {
      const layout = layOut(position, box);
      const labels = position.marks.map((mark, index) => labelOf(mark, layout.points[index]!, layout));
      expect(labels.map(({ texts }) => texts)).toEqual(
        position.marks.map(({ title, detail }) => [title, detail].filter(Boolean)),
      );
      expect(labels.filter(({ box: { x1, x2, y1 } }) => x1 < 0 || y1 < 0 || x2 > box.width)).toEqual([]);
      expect(labels.slice(1).filter((label, above) => overlap(grown(label.box, -1), labels[above]!.box))).toEqual([]);
      const letters = layout.lines.filter(({ fate }) => fate === 'flying').map(({ to }) => to);
      expect(letters).toHaveLength(position.flights.length);
      for (const one of letters) {
        expect(letters.filter(({ x, y }) => Math.hypot(x - one.x, y - one.y) < 22)).toEqual([one]);
        expect(one.y).toBeGreaterThan(layout.points.at(-1)!.y + 22);
      }
    }
  },
);

test('rows shrink to fit, and then the diagram grows', async () => {
  const after = async (pairs: number) =>
    layOut(await raft(...Array.from({ length: pairs }, () => ['crash 0', 'restart 0']).flat()), desk);
  const [few, some, many] = await Promise.all([after(1), after(6), after(30)]);
  expect([few.height, some.height]).toEqual([desk.height, desk.height]);
  expect(some.row).toBeLessThan(few.row);
  expect(many.height).toBeGreaterThan(60 * 30);
});

test('one to seven lanes fill any width', () => {
  for (const width of [390, 520, 660, 1800])
    for (let lanes = 1; lanes <= 7; lanes++) {
      const { gutter, lane, margin } = columnsOf(width, lanes);
      expect(gutter + lanes * lane + margin).toBeCloseTo(width);
      expect(lane).toBeGreaterThan(44);
    }
});

test('a lane changes its line style when its node becomes a candidate or crashes', async () => {
  const { lanes, points } = layOut(await raft('fire 0', 'fire 0', 'crash 0'), desk);
  expect(lanes[0]!.strokes).toEqual([
    { stroke: 'plain', from: 0, to: points[0]!.y },
    { stroke: 'pending', from: points[0]!.y, to: points[2]!.y },
    { stroke: 'down', from: points[2]!.y, to: desk.height },
  ]);
});

test('a dropped message ends at its mark, short of its receiver', async () => {
  const { lanes, lines, points } = layOut(await raft('fire 0', 'drop request 0>2 t1'), desk);
  const { to } = lines.find(({ fate }) => fate === 'lost')!;
  expect(to).toEqual(points[1]);
  expect(lanes.map(({ x }) => x < to.x)).toEqual([true, true, false]);
});

test('an event’s causal past includes delivered messages, but not lost ones or later events', async () => {
  const position = await raft(
    'fire 1',
    'fire 0',
    'fire 2',
    'drop request 2>1 t1',
    'crash 0',
    'deliver request 0>1 t1',
    'crash 1',
  );
  expect(coneOf(position, [5])).toEqual(new Set([0, 1, 5]));
});

test('a line in flight bends only round a mark that is in its way', () => {
  const line = { from: { x: 0, y: 0 }, to: { x: 200, y: 200 } };
  const middle = { x: 100, y: 100 };
  expect(bendOf(line, [line.from, { x: 100, y: 40 }])).toEqual(middle);
  expect(bendOf(line, [middle]).y).toBeGreaterThan(130);
  expect(bendOf(line, [middle, { x: 100, y: 134 }]).y).toBeLessThan(70);
});
