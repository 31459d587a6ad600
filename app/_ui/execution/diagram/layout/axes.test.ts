import { describe, expect, test } from 'vitest';
import { partitionInWords, partitionsOf } from '#content/words/partitions.ts';
import { cutBetween, localEvent, traceOf } from '#content/words/testing/traces.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { namesOf } from '#ui/execution/story/names.ts';
import { headsOf } from '../shapes/heads.ts';
import { placesOf } from '../shapes/lane-order.ts';
import { breakingSpaces, clipped, textWidth, wrapped } from '../shapes/text-width.ts';
import { eventOnTheAxis, hairlineOf, onTheAxis } from '../shapes/ticks.ts';
import { layoutSpaceTime } from './layout.ts';

const words = (trace: Trace) => partitionsOf(trace).map((partition) => partitionInWords(namesOf(trace), partition));

describe('the order of lanes', () => {
  test('a diagram puts requests beside the store and the processor', () => {
    const lanes = ['Request A', 'Request B', 'Request C', 'Store', 'Processor'];
    const places = placesOf({ nodes: 5, lanes, events: [] });
    const order = lanes.toSorted((a, b) => places[lanes.indexOf(a)]! - places[lanes.indexOf(b)]!);
    expect(order).toEqual(['Request A', 'Store', 'Request B', 'Processor', 'Request C']);
  });

  test('a diagram keeps each side of a partition together', () => {
    const cuts = [0, 2].flatMap((a) => [1, 3, 4].flatMap((b) => cutBetween(a, b, 5)));
    const places = placesOf({ nodes: 5, events: [], cuts });
    expect(Math.abs(places[0]! - places[2]!)).toBe(1);
  });

  test('lanes follow the nodes’ order by default', () => {
    expect(placesOf({ nodes: 4, events: [], cuts: cutBetween(0, 1, 5) })).toEqual([0, 1, 2, 3]);
  });
});

test('a partition is labelled with its smaller side, or with the node that cannot send', () => {
  expect(words({ nodes: 3, events: [], cuts: [...cutBetween(0, 1, 5), ...cutBetween(0, 2, 5)] })).toEqual([
    'node 0 cut off',
  ]);
  const cuts = [0, 1].map((to) => ({ from: 2, to, since: 1, until: 4 }));
  expect(words({ nodes: 3, ids: [7, 8, 9], events: [], cuts })).toEqual(['9 can’t send']);
});

test('a partition that widens gets a new label', () => {
  const cuts = [...cutBetween(0, 1, 5), ...cutBetween(0, 2, 5), ...cutBetween(1, 2, 9, 12)];
  expect(words({ nodes: 3, events: [], cuts })).toEqual(['node 0 cut off', 'groups (0) (1) (2)', 'node 0 cut off']);
});

describe('the time axis', () => {
  const of = (ats: readonly number[], lanes?: string[]): Trace => ({
    ...traceOf(1, ...ats.map((at) => localEvent(at, 0))),
    lanes,
  });
  const ticks = (trace: Trace) => layoutSpaceTime(trace, { size: 'full', width: 806 }).ticks.map(({ text }) => text);
  const requests = of([0, 8, 150_008, 150_018, 150_028, 150_038], ['Request A']);

  test('the time axis shows round times', () => {
    expect(ticks(of([161, 163, 166, 168, 171, 174]))).toEqual(['165', '170']);
  });

  test('the time axis shows a late request’s start in full, and counts on from there', () => {
    expect(ticks(requests)).toEqual(expect.arrayContaining(['0', '2 min 30 s', '+20']));
  });

  test('the time axis shows the times that the verdict cites, and round ones between them', () => {
    const trace = of([0, 161.4, 163, 166, 168, 171, 174.2]);
    const { ticks } = layoutSpaceTime(trace, { size: 'full', width: 806, violatedAt: 6, causes: [1, 4, 6] });
    expect(ticks.map(({ text }) => text)).toEqual(expect.arrayContaining(['161.4', '168']));
  });

  test('the time axis tells two late events apart', () => {
    expect([2, 5].map((index) => eventOnTheAxis(requests, index))).toEqual(['2 min 30 s', '+30 ms']);
  });

  test('the time axis writes times as the verdict does', () => {
    const said = [168.44, 10_144, 150_000, 86_100_000].map((at) => onTheAxis(requests, at));
    expect(said).toEqual(['168.4', '10.1 s', '2 min 30 s', '23 h 55 min']);
    expect(onTheAxis(of([]), 27_712.3)).toBe('27712.3');
  });
});

test('lane names are abbreviated if full ones would touch', () => {
  const lanes = ['Request A', 'Request B', 'Store', 'Processor'];
  const trace = { nodes: 4, lanes, events: [] };
  expect(headsOf(trace, [50, 150, 250, 350], 400, 'down').map(({ text }) => text)).toEqual(lanes);
  const narrow = headsOf(trace, [20, 80, 140, 200], 220, 'down');
  expect(narrow.map(({ text }) => text)).toEqual(['A', 'B', 'Store', 'Proce…']);
});

test('a label wraps or is clipped to fit its width', () => {
  expect(textWidth('iii', 12)).toBeLessThan(textWidth('mmm', 12));
  const spaces = breakingSpaces(['node']);
  expect(wrapped('votes for node 2', 12, 60, 3, spaces)).toEqual(['votes for', 'node 2']);
  expect(wrapped('unbreakable', 12, 20, 3, spaces)).toBeNull();
  expect(clipped('k'.repeat(255), 12, 60)).toMatch(/^k+…$/);
});

test('a hairline stops short of the labels in its way, and of no others', () => {
  const labels = [
    { x1: 180, x2: 200, y1: 5, y2: 20 },
    { x1: 50, x2: 80, y1: 0, y2: 15 },
    { x1: 100, x2: 120, y1: 12, y2: 27 },
  ];
  const pieces = hairlineOf({ y: 10, text: '5' }, 0, 200, labels);
  expect(pieces.map(({ from, to }) => `${from.x}–${to.x}`)).toEqual(['0–47', '83–177']);
});
