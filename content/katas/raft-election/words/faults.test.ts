import { afterAll, expect, test } from 'vitest';
import { faults } from '#contract/verdict/faults.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { sceneOf } from '#ui/execution/story/scene.ts';
import { words } from './words.ts';

// A kind of fault that no file but the table knows.
Object.assign(faults, { wipe: { on: 'node', endsWith: 'restart', leaves: 'down', verb: 'is wiped' } });
afterAll(() => void Reflect.deleteProperty(faults, 'wipe'));

const state = { state: 'Leader', currentTerm: 2, votedFor: 0 };
const events = ['start', 'wipe'].map((kind, at) => ({ at, node: 0, kind, state }));
const trace = { nodes: 1, ids: [0], events } as unknown as Trace;

test('a new fault that takes a node down shows in the table, the outline and the story', () => {
  expect(words.table!(sceneOf(trace, {})).rows[1]!.cells.slice(-2)).toMatchObject([{ text: '–' }, { text: 'down' }]);
  expect(words.outline!(trace).events.map(({ kind }) => kind)).toContain('wipe');
  expect(words.tell!(sceneOf(trace, {})).event!(1).action).toBe('Is wiped');
});
