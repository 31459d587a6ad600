import { expect, test } from 'vitest';
import type { Scene } from '#content/words/scene.ts';
import { localEvent, traceOf } from '#content/words/testing/traces.ts';
import type { TraceEvent } from '#contract/verdict/trace.ts';
import { words } from './words.ts';

const name = (lane: number) => String(lane);
const wrong = { lamport: 1, vector: [0] };

/** One event whose vector should be [1]. */
const sceneOf = (rule: string, state: TraceEvent['state']): Scene => ({
  trace: traceOf(1, { ...localEvent(0, 0, state), ledger: { lamport: 1, vector: [1] } }),
  names: { noun: 'Process', head: name, inText: name, short: name, abbreviated: name, id: (lane) => lane },
  previous: Int32Array.of(-1),
  causes: [0],
  cited: new Set([0]),
  rule,
});

const allWordsOf = (scene: Scene) =>
  JSON.stringify([words.tell!(scene).event!(0), words.tableNote!(scene), words.table!(scene), words.state!(scene)(0)]);

test.each([
  ['is marked', sceneOf('pairs-in-order-once', { ...wrong, corrupted: true })],
  ['comes from an older verdict on verify', sceneOf('verify-reports-only-faults', wrong)],
])('a corrupted stamp that %s is never blamed on the learner', (_, scene) => {
  expect(allWordsOf(scene)).not.toMatch(/should be|expected|your code|broken/i);
  expect(words.tableNote!(scene)).toMatch(/^The judge corrupted/);
  expect(words.tell!(scene).event!(0).label).toEqual(['[0]', 'corrupted by judge']);
  expect(words.table!(scene).columns.map(({ head }) => head)).not.toContain('Corrupted');
});

test('the learner’s own wrong stamp appears beside the expected one', () => {
  const said = allWordsOf(sceneOf('own-entry-counts-events', wrong));
  expect(said).toContain('should be [1]');
  expect(said).not.toContain('corrupted');
});
