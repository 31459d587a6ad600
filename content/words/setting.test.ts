import { expect, test } from 'vitest';
import type { Trace } from '#contract/verdict/trace.ts';
import { clockReading, settingInWords } from './setting.ts';

const trace: Trace = {
  nodes: 3,
  ids: [7, 8, 9],
  scene: 'The primary pauses',
  groups: [
    { name: 'view', nodes: [0] },
    { name: 'servers', nodes: [1, 2] },
  ],
  clocks: [
    { offsetMs: 0, rate: 1 },
    { offsetMs: 720_000, rate: 1.08 },
    { offsetMs: 0, rate: 0.955 },
  ],
  events: [
    { at: 0, node: 1, kind: 'start', state: {} },
    { at: 100, node: 1, kind: 'crash', state: {} },
    { at: 200, node: 1, kind: 'restart', state: {} },
    { at: 250, node: 0, kind: 'timer', state: {} },
  ],
};

test('a reader learns the scene, the groups, and which clocks are wrong', () => {
  expect(settingInWords(trace)).toEqual([
    'Scene: The primary pauses.',
    'Group view: node 7.',
    'Group servers: nodes 8 and 9.',
    'The clock of node 8 runs 8 % fast and starts 12 min ahead.',
    'The clock of node 9 runs 4.5 % slow.',
  ]);
  expect(settingInWords({ nodes: 3, events: [] })).toEqual([]);
});

test('a clock counts from its node’s latest start', () => {
  expect([1, 3].map((index) => clockReading(trace, 1, index))).toEqual([720_108, 720_054]);
});

test('an author’s names stay short, on one line, and cannot drive a terminal or reorder text', () => {
  const hostile = `\u001b[2J\u202ea\n${'b'.repeat(10_000)}`;
  const groups = [{ name: hostile, nodes: [0, 0, 99] }];
  const [scene, group] = settingInWords({ ...trace, scene: hostile, groups, clocks: [] });
  expect(scene).toMatch(/^Scene: ⟨U\+202E⟩a b{150,200}…$/);
  expect(group).toMatch(/^Group ⟨U\+202E⟩a b{20,40}…: node 7\.$/);
});
