import { expect, test } from 'vitest';
import { sceneOf } from '#ui/execution/story/scene.ts';
import { electionTableNote } from './table.ts';

test('the note below the diagram names the nodes that the judge plays', () => {
  const events = [{ at: 0, node: 0, kind: 'start' as const, state: {} }];
  const note = (...ids: number[]) => electionTableNote(sceneOf({ nodes: ids.length, ids, events }));
  expect(note(7, 1)).toBe('The judge plays node 1.');
  expect(note(7, 0, 11, 20)).toBe('The judge plays nodes 0, 11 and 20.');
});
